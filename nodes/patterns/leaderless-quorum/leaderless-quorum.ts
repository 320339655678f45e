/**
 * Quorum without a leader: any node reads and writes for its clients, by asking enough replicas
 * that every read quorum overlaps every write quorum.
 *
 * A write first reads the state of `read` replicas, so that it supersedes that state, and is done
 * when `write` replicas have the new state on disk. A read asks `read` replicas and merges their
 * states. `read + write` is more than the number of replicas, so each read sees each finished
 * write.
 *
 * That is not enough, because a write may be in progress or have been abandoned halfway:
 *   the new value is on n1 alone; a read that asks n1 n2 n3 returns it;
 *   the next read asks n3 n4 n5 and returns the old value: a stale read after a newer one.
 * So a read first writes back what it is about to return, unless `write` replicas have it already.
 * Source: Attiya, Bar-Noy, Dolev 1995, "Sharing Memory Robustly in Message-Passing Systems".
 */

/** How many replicas a read and a write wait for. */
export interface Quorums {
  readonly read: number;
  readonly write: number;
}

/** States of one key that can be merged in any order, any number of times. */
export interface Merging<State> {
  merge(one: State, other: State): State;
  /** Whether `one` includes everything in `other`, so that nothing has to be sent or written. */
  covers(one: State, other: State): boolean;
}

/** All replicas, including this node's own. Calls reject when too few reply in time. */
export interface Replicas<State> {
  /** Resolves with the key's state on the first `count` replicas that reply. */
  ask(key: string, count: number): Promise<readonly State[]>;
  /** Resolves when `count` replicas have merged the state into theirs, on disk. */
  store(key: string, state: State, count: number): Promise<unknown>;
}

export interface QuorumOptions<State> {
  readonly replicas: Replicas<State>;
  readonly quorums: Quorums;
  readonly merging: (key: string) => Merging<State>;
}

/**
 * Reads the state of a key, including all finished writes and everything that earlier reads
 * returned.
 */
export type QuorumRead<State> = (key: string) => Promise<State>;

export type MakeQuorumRead = typeof quorumRead;

export const quorumRead = <State>(options: QuorumOptions<State>): QuorumRead<State> =>
  quorumReadWithRepair(options, (writeBack) => writeBack());

/** Reads, and lets `repair` handle replicas that lack what was read. */
export const quorumReadWithRepair =
  <State>(
    { replicas, quorums, merging }: QuorumOptions<State>,
    repair: (writeBack: () => Promise<unknown>) => unknown,
  ): QuorumRead<State> =>
  async (key) => {
    const rules = merging(key);
    const states = await replicas.ask(key, quorums.read);
    const newest = states.reduce((one, other) => rules.merge(one, other));
    const holders = states.filter((state) => rules.covers(state, newest)).length;
    if (holders < quorums.write) await repair(() => replicas.store(key, newest, quorums.write));
    return newest;
  };

/** Changes a key. `change` computes the new state from a quorum's merged state. */
export async function quorumWrite<State>(
  { replicas, quorums, merging }: QuorumOptions<State>,
  key: string,
  change: (state: State) => State,
): Promise<State> {
  const rules = merging(key);
  const states = await replicas.ask(key, quorums.read);
  const next = change(states.reduce((one, other) => rules.merge(one, other)));
  await replicas.store(key, next, quorums.write);
  return next;
}
