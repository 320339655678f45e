/**
 * Read index: a leader answers a read only after a quorum has confirmed that it still follows it.
 *
 * A leader that was cut off or paused does not know that it was deposed. Behind a partition the
 * others elect a new leader and accept writes; a read that the old leader answers from its own
 * state is stale. So
 *   - a read waits until a quorum has answered a round of heartbeats that began after the read
 *     arrived (read index, §6.4 of Ongaro's thesis): no newer leader can have committed anything
 *     before that round began;
 *   - a leader that a quorum has not answered for an election timeout steps down.
 * Answers to an earlier round prove nothing: they may have been sent before the partition.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import { reachedByQuorum } from '../quorum/reached-by-quorum.ts';

export interface Leadership {
  /**
   * Sends a round of heartbeats. Called at the fixed interval; a waiting read starts its own round.
   */
  beginRound(): void;
  /** Receives a follower's answer to the heartbeat of this round, in this leader's generation. */
  receive(follower: NodeId, round: number): void;
  /** Calls back when a quorum has answered a round that began after this call. */
  confirm(confirmed: () => void): void;
  /** Whether a quorum, the leader included, has answered within the last `timeoutMs`. */
  isFollowed(timeoutMs: number): boolean;
}

export interface LeadershipOptions {
  readonly followers: readonly NodeId[];
  readonly quorumSize: number;
  /** Sends a heartbeat to all followers; `isRegular` unless it is sent for a read. */
  readonly sendHeartbeats: (round: number, isRegular: boolean) => void;
}

export type MakeLeadership = typeof leadership;

export function leadership(
  env: Pick<Env, 'monotonicNow'>,
  { followers, quorumSize, sendHeartbeats }: LeadershipOptions,
): Leadership {
  const answers = new Map(followers.map((id) => [id, { round: 0, at: env.monotonicNow() }]));
  let begun = 0;
  let confirmedRound = 0;
  let waiting: { readonly round: number; readonly confirmed: () => void }[] = [];

  const begin = (isRegular: boolean): void => {
    begun++;
    sendHeartbeats(begun, isRegular);
    release();
  };
  const release = (): void => {
    const rounds = [begun];
    for (const { round } of answers.values()) rounds.push(round);
    confirmedRound = reachedByQuorum(rounds, quorumSize);
    if (waiting.length === 0) return;
    const confirmed = waiting.filter(({ round }) => round <= confirmedRound);
    waiting = waiting.filter(({ round }) => round > confirmedRound);
    for (const each of confirmed) each.confirmed();
    if (waiting.length > 0 && begun === confirmedRound) begin(false);
  };

  return {
    beginRound: () => begin(true),
    receive(follower, round) {
      const before = answers.get(follower);
      if (before === undefined) return;
      before.round = Math.max(before.round, round);
      before.at = env.monotonicNow();
      if (round > confirmedRound) release();
    },
    confirm(confirmed) {
      waiting.push({ round: begun + 1, confirmed });
      // The current round started before this call. When it is answered, the next round starts for
      // all reads that wait by then.
      if (begun === confirmedRound) begin(false);
    },
    isFollowed(timeoutMs) {
      const times = [...answers.values()].map(({ at }) => at);
      const since = reachedByQuorum([env.monotonicNow(), ...times], quorumSize);
      return env.monotonicNow() - (since as MonotonicTimeMs) <= timeoutMs;
    },
  };
}
