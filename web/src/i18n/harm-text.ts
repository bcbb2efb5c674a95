import type { Harm } from '../engine-data';
import { shortened } from './contradiction';
import { HARM } from './en/harm';

/** Who is hurt, and how. */
export function harmText(harm: Harm): string {
  const shown = harm.kind === 'stale_read' ? { ...harm, value: harm.value && shortened(harm.value) } : harm;
  return (HARM.kinds[harm.kind] as (harm: Harm) => string)(shown);
}
