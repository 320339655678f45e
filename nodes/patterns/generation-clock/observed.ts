/**
 * The invariant that a generation never goes back, in a user's system.
 *
 * A node may log or report a generation before it has stored it, so this is correct:
 *   n1 logs "term 5", is killed before the sync, restarts, and logs "term 4".
 * A generation must survive a restart only once others depend on it: the node has led it, or its
 * vote in it has reached a candidate. The user may also declare that a line follows the sync.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import {
  isBinding,
  isFromStatus,
  type Observed,
  precedes,
} from '../../../src/core/model/observed.ts';
import { type InvariantResult, violated } from '../../../src/core/seams/invariant.ts';
import {
  claimOf,
  type ObservedGroup,
  observedInvariant,
} from '../../../src/core/seams/observed-invariant.ts';
import { firstViolation } from '../observed-judges.ts';
import {
  claimFields,
  type LeaderClaim,
  LeaderClaims,
  claimedLeader,
} from '../leader-and-followers/leader-claims.ts';
import { generationNeverGoesBack } from './invariants.ts';

/** An event that shows the generation of its node. */
type InGeneration = Observed<'generation-entered' | 'vote-granted'> | LeaderClaim;
/** An event that proves that a node had to store a generation. */
type Proof = InGeneration | Observed<'vote-received'>;

export const observedGenerationNeverGoesBack = observedInvariant({
  ...claimOf(generationNeverGoesBack),
  needs: {
    fields: {
      ...claimFields,
      'generation-entered': ['generation'],
      'vote-granted': ['generation'],
      'vote-received': ['generation', 'from'],
    },
    events: [['generation-entered', 'vote-granted', 'leader-elected']],
    situation: 'a node that reports its generation twice',
    order: 'stream',
    overRestarts: true,
    binding: ['generation-entered', 'vote-granted', 'leader-elected'],
  },
  begin(group) {
    const judgeRunning = whileRunning(group);
    const claims = new LeaderClaims();
    const receipts: Proof[] = [];
    /** By node and start, its last line that is declared to be binding. */
    const declared = new Map<string, Proof>();
    /** By node and start, its lowest generation. */
    const lowest = new Map<string, InGeneration>();
    const noteLowest = (event: InGeneration): void => {
      const process = `${event.node} ${event.seen.start}`;
      if (event.generation < (lowest.get(process)?.generation ?? Infinity))
        lowest.set(process, event);
    };
    return {
      onEvent(event) {
        if (event.event === 'vote-received') {
          if (event.from !== event.node) receipts.push(event);
          return undefined;
        }
        // Servers log and report generation 0 before they have loaded their state.
        if (event.generation === 0 && event.seen.source !== 'json') return undefined;
        if (isClaim(event)) claims.add(event);
        if (!isFromStatus(event)) noteLowest(event);
        if (isBinding(event)) declared.set(`${event.node} ${event.seen.start}`, event);
        return judgeRunning(event);
      },
      atEnd() {
        const trusted = claims.trusted();
        const elected = trusted.filter((claim) => claim.event === 'leader-elected');
        // A status may show old generations while the node replays its log. One counts only if a
        // leader claims it after this start.
        const byGeneration = Map.groupBy(elected, ({ generation }) => generation);
        for (const claim of trusted.filter(isFromStatus)) {
          const confirms = (leader: LeaderClaim) =>
            leader.node === claimedLeader(claim) && leader.seen.sinceNs >= group.startedNs(claim);
          if (byGeneration.get(claim.generation)?.some(confirms)) noteLowest(claim);
        }
        // A sole member needs no votes, so it may lead before it has stored anything.
        const isAlone = group.nodes.size === 1;
        const all = [...declared.values(), ...(isAlone ? [] : elected), ...receipts];
        const proofs = Map.groupBy(all, subjectOf);
        return firstViolation(lowest.values(), (event) =>
          judgeRestart(group, event, proofs.get(event.node) ?? []),
        );
      },
    };
  },
});

const isClaim = (event: InGeneration): event is LeaderClaim => event.event in claimFields;

const subjectOf = (proof: Proof): NodeId =>
  proof.event === 'vote-received' ? proof.from : proof.node;

/** Streams are not compared with each other, because a status may lag behind the log. */
function whileRunning(group: ObservedGroup) {
  const highest = new Map<string, InGeneration>();
  return (event: InGeneration): InvariantResult | undefined => {
    const stream = group.streamOf(event);
    // Another thread may announce a leader late, so claims are compared only with their own kind.
    const comparable = isClaim(event) ? `${stream} ${event.event}` : stream;
    const earlier = highest.get(comparable);
    for (const key of [stream, comparable])
      if (event.generation > (highest.get(key)?.generation ?? -1)) highest.set(key, event);
    if (earlier === undefined || !precedes(earlier, event)) return undefined;
    group.countCase();
    if (event.generation >= earlier.generation || group.writeMayHaveFailed(earlier, event))
      return undefined;
    return violated(
      `${event.node} was in generation ${earlier.generation}, and later in generation ${event.generation}`,
      [earlier, event],
    );
  };
}

function judgeRestart(
  group: ObservedGroup,
  event: InGeneration,
  proofs: readonly Proof[],
): InvariantResult | undefined {
  const binding = proofs.filter((proof) => {
    const isBeforeStart =
      proof.node === event.node
        ? proof.seen.start < event.seen.start
        : proof.timeNs < group.startedNs(event);
    return isBeforeStart && group.nodeKeptData(proof, event);
  });
  if (binding.length > 0) group.countCase();
  const forgotten = binding.findLast(({ generation }) => generation > event.generation);
  if (forgotten === undefined) return undefined;
  return violated(
    `${event.node} ${actOf(forgotten)} generation ${forgotten.generation}, and after a restart was in generation ${event.generation}`,
    [forgotten, event],
  );
}

function actOf({ event, node }: Proof): string {
  if (event === 'vote-received') return `sent ${node} its vote in`;
  return event === 'leader-elected' ? 'led' : 'was in';
}
