import type { Harm } from '../engine-data';
import { shortened, shortenedCommand } from './contradiction';
import { HARM } from './en/harm';

/** Who is hurt, and how. */
export function harmText(harm: Harm): string {
  if (harm.kind !== 'stale_read') return (HARM.kinds[harm.kind] as (harm: Harm) => string)(harm);
  const value = harm.value && shortened(harm.value);
  const acknowledged = harm.acknowledged && shortenedCommand(harm.acknowledged);
  return HARM.kinds.stale_read({ ...harm, value, acknowledged });
}
