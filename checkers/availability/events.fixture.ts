/** History entries for tests, timed in seconds and not yet numbered. */
import type { Entry } from '../../src/core/history/entry.ts';

export type Event = Omit<Entry, 'index' | 'timeNs'> & { readonly second: number };

export const phase = (second: number, f: string, value: unknown = null): Event => ({
  second,
  process: 'phase',
  type: 'info',
  f,
  value,
});
