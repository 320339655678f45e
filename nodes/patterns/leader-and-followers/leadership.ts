/**
 * Read index: a leader serves a read only after a quorum has confirmed that it still follows it.
 *
 * A leader that was cut off or paused does not know that it was deposed. Behind a partition the
 * others elect a new leader and accept writes; a read that the old leader serves from its own
 * state is stale. So
 *   - a read waits until a quorum has replied to a round of heartbeats that began after the read
 *     arrived (read index, §6.4 of Ongaro's thesis): no newer leader can have committed anything
 *     before that round began;
 *   - a leader without replies from a quorum for an election timeout steps down.
 * Replies to an earlier round prove nothing: they may have been sent before the partition.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import { reachedByQuorum } from '../quorum/reached-by-quorum.ts';

export interface Leadership {
  /**
   * Sends a round of heartbeats. Called at the fixed interval; a waiting read starts its own round.
   */
  beginRound(): void;
  /** Receives a follower's reply to the heartbeat of this round, in this leader's generation. */
  receive(follower: NodeId, round: number): void;
  /** Calls back when a quorum has replied to a round that began after this call. */
  confirm(confirmed: () => void): void;
  /** Whether a quorum, the leader included, has replied within the last `timeoutMs`. */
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
  /** By follower, the highest round that it has replied to, and the time of its last reply. */
  const lastReplies = new Map(followers.map((id) => [id, { round: 0, at: env.monotonicNow() }]));
  let currentRound = 0;
  /** The highest round that a quorum has replied to. */
  let confirmedRound = 0;
  /** The waiting reads, each with the round that has to be confirmed for it. */
  let waiting: { readonly round: number; readonly confirmed: () => void }[] = [];

  const startRound = (isRegular: boolean): void => {
    currentRound++;
    sendHeartbeats(currentRound, isRegular);
    releaseConfirmed();
  };
  /**
   * Updates `confirmedRound`, releases the reads that it covers, and starts a round for the rest.
   * The leader counts as having replied to the current round.
   */
  const releaseConfirmed = (): void => {
    const rounds = [currentRound];
    for (const { round } of lastReplies.values()) rounds.push(round);
    confirmedRound = reachedByQuorum(rounds, quorumSize);
    if (waiting.length === 0) return;
    const confirmed = waiting.filter(({ round }) => round <= confirmedRound);
    waiting = waiting.filter(({ round }) => round > confirmedRound);
    for (const each of confirmed) each.confirmed();
    if (waiting.length > 0 && currentRound === confirmedRound) startRound(false);
  };

  return {
    beginRound: () => startRound(true),
    receive(follower, round) {
      const lastReply = lastReplies.get(follower);
      if (lastReply === undefined) return;
      lastReply.round = Math.max(lastReply.round, round);
      lastReply.at = env.monotonicNow();
      if (round > confirmedRound) releaseConfirmed();
    },
    confirm(confirmed) {
      waiting.push({ round: currentRound + 1, confirmed });
      // The current round started before this call. When it is confirmed, the next round starts for
      // all reads that wait by then.
      if (currentRound === confirmedRound) startRound(false);
    },
    isFollowed(timeoutMs) {
      const times = [...lastReplies.values()].map(({ at }) => at);
      // The latest moment since which a quorum has replied.
      const since = reachedByQuorum([env.monotonicNow(), ...times], quorumSize);
      return env.monotonicNow() - (since as MonotonicTimeMs) <= timeoutMs;
    },
  };
}
