/**
 * The newest changes of the state, oldest first: what a resumed watch may have missed.
 *
 * It is replicated state: a snapshot includes it, so a watch can be resumed on a node that never
 * applied the entries themselves.
 */
import type { ReplicatedState } from '../low-water-mark/replicated-state.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';

/** A key got a value. The revision is the log index of the entry that set it. */
export type ChangeEvent = readonly [revision: LogIndex, key: string, value: unknown];

export interface SavedChanges {
  /** The newest revision whose events are no longer kept; 0 if all are. */
  readonly compacted: number;
  readonly events: readonly ChangeEvent[];
}

export interface ChangeHistory extends ReplicatedState<SavedChanges> {
  add(event: ChangeEvent): void;
  /** The events from this revision on; undefined if some of them are no longer kept. */
  since(revision: number): readonly ChangeEvent[] | undefined;
  /** The revision of the newest event; 0 before the first. */
  newest(): number;
}

/** Keeps the last `eventsMax` events. The events of one revision are kept or dropped together. */
export function changeHistory(eventsMax: number): ChangeHistory {
  let compacted = 0;
  let events: ChangeEvent[] = [];
  return {
    add(event) {
      events.push(event);
      // Over the limit, drop the oldest revision with all its events. `[0]` is an event's revision.
      if (events.length > eventsMax) compacted = events[0]![0];
      while (events.length > 0 && events[0]![0] <= compacted) events.shift();
    },
    since(revision) {
      // A watch that begins at 0 or 1 needs the whole history.
      if (Math.max(revision, 1) <= compacted) return undefined;
      const from = events.findIndex(([at]) => at >= revision);
      return from < 0 ? [] : events.slice(from);
    },
    newest: () => events.at(-1)?.[0] ?? compacted,
    save: () => ({ compacted, events: [...events] }),
    load(saved) {
      compacted = saved.compacted;
      events = [...saved.events];
    },
  };
}
