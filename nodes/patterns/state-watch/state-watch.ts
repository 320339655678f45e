/**
 * State Watch: a client receives changes as they happen, instead of polling.
 *
 * A revision is the log index of a change.
 * A watch specifies its keys, and the revision from which it needs their events. The node sends the
 * events it has from there on, and then each change as it applies it. Connections break, so a
 * client resumes: it starts the watch again, perhaps at another node, from the revision after the
 * last one it received. That node may be behind:
 *   the client got revision 7 from node A, which dies, and asks node B from 8 on;
 *   B has applied 5. It must wait for 8, and send neither 6 nor 7, which the client would treat as
 *     new.
 *
 * Everything is bounded. Old events are compacted, and a client that asks for them gets an error.
 * The node ends a watch whose client does not keep up, and the client resumes it.
 */
import type { Env } from '../../sdk/env.ts';
import { changeHistory, type ChangeEvent, type SavedChanges } from './change-history.ts';
import type { ReplicatedState } from '../low-water-mark/replicated-state.ts';

export interface WatchedKeys {
  /** This key, or all keys with this prefix. */
  readonly match: 'key' | 'prefix';
  readonly key: string;
}

export interface StateWatcher extends WatchedKeys {
  /** Requests the events from this revision on. */
  readonly from: number;
  /** False if the client does not keep up; this ends the watch. */
  readonly send: (events: readonly ChangeEvent[]) => boolean;
  /** Called when the node cannot continue the watch: its client has to resume it. */
  readonly end: () => void;
}

export interface StateWatch extends ReplicatedState<SavedChanges> {
  /** Called when the node applied an entry that changed a key. */
  changed(event: ChangeEvent): void;
  /**
   * Sends the existing events, and then each change. Undefined if some of these events are
   * compacted; otherwise a function that ends the watch.
   */
  watch(watcher: StateWatcher): (() => void) | undefined;
  /** The revision of the newest change; 0 before the first. */
  newest(): number;
  watchers(): number;
}

export interface StateWatchOptions {
  /** How many events are kept for resumed watches. */
  readonly eventsMax: number;
}

export type MakeStateWatch = (
  env: Pick<Env, 'after' | 'random'>,
  options: StateWatchOptions,
) => StateWatch;

export const stateWatch: MakeStateWatch = (_, options) =>
  stateWatchBy(options, { begin: (from) => from, deliver: (send) => send() });

/** Where a watch starts and when its events are sent. Planted bugs replace these rules. */
export interface WatchRules {
  /** The first revision that is sent to a watch that asks for events from `from` on. */
  readonly begin: (from: number, newest: number) => number;
  readonly deliver: (send: () => void) => void;
}

export function stateWatchBy(
  { eventsMax }: StateWatchOptions,
  { begin, deliver }: WatchRules,
): StateWatch {
  const history = changeHistory(eventsMax);
  const watchers = new Map<StateWatcher, Progress>();

  /** Sends the events that the watcher wants, and drops the watcher if it does not keep up. */
  const send = (watcher: StateWatcher, events: readonly ChangeEvent[]): void => {
    const progress = watchers.get(watcher);
    if (progress === undefined) return;
    const { from } = progress;
    const wanted = events.filter(([revision, key]) => revision >= from && matches(watcher, key));
    if (wanted.length > 0 && !watcher.send(wanted)) watchers.delete(watcher);
    progress.sent = Math.max(progress.sent, events.at(-1)?.[0] ?? 0);
  };

  return {
    changed(event) {
      history.add(event);
      const receivers = [...watchers.keys()];
      deliver(() => {
        for (const watcher of receivers) send(watcher, [event]);
      });
    },
    watch(watcher) {
      const from = begin(watcher.from, history.newest());
      const missed = history.since(from);
      if (missed === undefined) return undefined;
      watchers.set(watcher, { from, sent: 0 });
      send(watcher, missed);
      return () => void watchers.delete(watcher);
    },
    newest: () => history.newest(),
    watchers: () => watchers.size,
    save: () => history.save(),
    // Watches continue after a snapshot is loaded: it includes the events of the entries that it
    // replaces.
    load(saved) {
      history.load(saved);
      for (const [watcher, { from, sent }] of watchers) {
        const missed = history.since(Math.max(from, sent + 1));
        if (missed !== undefined) send(watcher, missed);
        else {
          watchers.delete(watcher);
          watcher.end();
        }
      }
    },
  };
}

interface Progress {
  /** The first revision that this watch wants. */
  readonly from: number;
  /** The newest revision that was checked for this watch. */
  sent: number;
}

const matches = ({ match, key }: WatchedKeys, changed: string): boolean =>
  match === 'key' ? changed === key : changed.startsWith(key);
