/** Keys whose changes can be watched. */
import { traits } from '../traits.ts';
import type { Calls } from './calls.ts';

type Event = readonly [revision: number, key: string, value: number | null];

export function eventCalls(): Calls {
  const events: Event[] = [];
  const since = (from: number): Event[] =>
    events
      .slice(Math.max(0, from - 1))
      .filter(([revision]) => !traits.skipsEvents || revision % 25 !== 0);
  return {
    'write-key': (key: string, value: number | null) =>
      events.push([events.length + 1, key, value]),
    'read-events': since,
    'read-key': (key: string) => ({
      value: events.findLast(([, each]) => each === key)?.[2] ?? null,
      revision: events.length,
    }),
    'read-progress': (from: number) => ({
      progress: from > events.length ? null : events.length,
      delivered: since(from).map(([revision]) => revision),
    }),
  };
}
