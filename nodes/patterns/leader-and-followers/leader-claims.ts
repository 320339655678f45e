/**
 * Collects the claims "this node leads that generation", and decides which can be trusted.
 *
 * A log line states both at once. A status often reads them from two variables, which change at
 * different times. While n2 replaces n1, a correct node may report
 *
 *   (n1, 4)  (n2, 4)  (n2, 5)   if its generation lags, as the term of etcd's last applied entry;
 *   (n1, 4)  (n1, 5)  (n2, 5)   if it keeps the old leader until the new one contacts it.
 *
 * The middle claims are false. Each shares one half with the claim before it and one with the claim
 * after it, and a poll may miss either of these. So a claim of a status counts only if neither
 * neighbour suggests such a mixture, and only where no log gives the same kind of event.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { isFromStatus, type Observed } from '../../../src/core/model/observed.ts';

export type LeaderClaim = Observed<'leader-elected' | 'leader-followed'>;

export const claimedLeader = (claim: LeaderClaim): NodeId =>
  claim.event === 'leader-elected' ? claim.node : claim.leader;

export const claimFields = {
  'leader-elected': ['generation'],
  'leader-followed': ['generation', 'leader'],
} as const;

export class LeaderClaims {
  /** By process and stream, without repetitions. */
  readonly #streams = new Map<string, LeaderClaim[]>();

  add(claim: LeaderClaim): void {
    // A server reports generation 0 while it loads its state, or if it has no generations.
    if (isFromStatus(claim) && claim.generation === 0) return;
    const { start, stream } = claim.seen;
    const claims = this.#streams.getOrInsertComputed(`${claim.node} ${start} ${stream}`, () => []);
    const last = claims.at(-1);
    if (last?.generation !== claim.generation || claimedLeader(last) !== claimedLeader(claim))
      claims.push(claim);
  }

  all(): LeaderClaim[] {
    return [...this.#streams.values()].flat();
  }

  /** In the order of arrival. Call it at the end, because a later claim may discredit one. */
  trusted(): LeaderClaim[] {
    const lines = this.all().filter((claim) => !isFromStatus(claim));
    const logged = new Set(lines.map(({ event }) => event));
    const statuses = this.unmixedStatuses().filter(({ event }) => !logged.has(event));
    return [...lines, ...statuses].toSorted((a, b) => a.timeNs - b.timeNs);
  }

  unmixedStatuses(): LeaderClaim[] {
    return [...this.#streams.values()].flatMap((claims) =>
      claims.filter(
        (claim, i) => isFromStatus(claim) && !mayBeMixed(claims[i - 1], claim, claims[i + 1]),
      ),
    );
  }
}

function mayBeMixed(
  before: LeaderClaim | undefined,
  claim: LeaderClaim,
  after: LeaderClaim | undefined,
): boolean {
  const sharesLeader = (other?: LeaderClaim) =>
    other && claimedLeader(other) === claimedLeader(claim);
  if (sharesLeader(before) || sharesLeader(after)) return true;
  if (before?.generation === claim.generation) return true;
  // A leader that goes on to follow another one of its generation is how a double vote ends.
  return claim.event === 'leader-followed' && after?.generation === claim.generation;
}
