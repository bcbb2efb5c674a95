import type { Harm } from '../engine-data';
import { HARM } from './en/harm';
import { excerpt, excerptStart, splitCommand } from './excerpt';

/** Who is hurt, and how. */
export function harmText(harm: Harm): string {
  if (harm.kind !== 'stale_read') return (HARM.kinds[harm.kind] as (harm: Harm) => string)(harm);
  const [key, written] = splitCommand(harm.acknowledged ?? '');
  const start = excerptStart([written, harm.value ?? '']);
  const value = harm.value && excerpt(harm.value, start);
  const acknowledged = harm.acknowledged && key + excerpt(written, start);
  return HARM.kinds.stale_read({ ...harm, value, acknowledged });
}
