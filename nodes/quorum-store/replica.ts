/**
 * This node's replica: the state of each key, stored in a write-ahead log and its snapshots.
 *
 * Only durable states can be read. If a read returned a value that a power failure then removed, it
 * would have counted one replica too many. Each node writes its own log, in which the order does
 * not matter, because states can be merged in any order.
 */
import { openOwnLog, type OwnLog } from '../kit/own-log.ts';
import type { Env } from '../sdk/env.ts';
import type { Options } from './options.ts';
import type { VersionsOf } from './versions.ts';

/** A log record: a state that was merged into the object with this name. */
interface Merge {
  readonly name: string;
  readonly state: unknown;
}

export interface LocalReplica {
  /** The state on this node's disk. */
  get(name: string): unknown;
  /** Merges the state into the existing one; `stored` is called when the result is on disk. */
  merge(name: string, state: unknown, stored: () => void): void;
  /**
   * Changes the newest state of the name, which may not be on disk yet; `stored` receives the new
   * one when it is. If `make` returns undefined nothing is changed, and `stored` receives
   * undefined. False if the queue is full; the change is then dropped.
   */
  change(
    name: string,
    make: (state: unknown) => unknown,
    stored: (state: unknown) => void,
  ): boolean;
  names(): IteratorObject<string>;
  readonly log: Pick<OwnLog<Merge>, 'size'>;
}

/** `failed` is called when the disk fails; throws `DiskDamaged` if the files are damaged. */
export async function openReplica(
  env: Env,
  options: Options,
  versionsOf: VersionsOf,
  failed: (error: unknown) => void,
): Promise<LocalReplica> {
  const states = new Map<string, unknown>();
  const get = (name: string): unknown => states.get(name) ?? versionsOf(name).empty;
  const log = await openOwnLog<Merge>(env, {
    bounds: options,
    state: {
      save: () => [...states],
      load(saved) {
        for (const [name, state] of saved as [string, unknown][]) states.set(name, state);
      },
    },
    apply: ({ name, state }) => void states.set(name, versionsOf(name).merge(get(name), state)),
    isOnlyCopy: options['write-quorum'] === 1,
    waitingMax: options['waiting-requests-max'],
    failed,
  });
  const newest = (name: string, unapplied: readonly Merge[]): unknown =>
    unapplied
      .filter((merge) => merge.name === name)
      .reduce((state, merge) => versionsOf(name).merge(state, merge.state), get(name));
  return {
    get,
    log,
    names: () => states.keys(),
    merge(name, state, stored) {
      if (versionsOf(name).covers(get(name), state)) return stored();
      // Dropped if the queue is full: the sender gets no reply, and uses other replicas.
      log.append({ name, state }, stored);
    },
    change(name, make, stored) {
      let state: unknown;
      const merge = (unapplied: readonly Merge[]): Merge | undefined => {
        state = make(newest(name, unapplied));
        return state === undefined ? undefined : { name, state };
      };
      return log.change(merge, () => stored(state));
    },
  };
}
