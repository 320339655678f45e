/** Reports the conflicts between claims of leaders that rest on a status which cannot accuse. */
import { isFromStatus } from '../../../src/core/model/observed.ts';
import type { Caveat } from '../../../src/core/seams/invariant.ts';
import type { ObservedGroup } from '../../../src/core/seams/observed-invariant.ts';
import { claimedLeader, type LeaderClaim, type LeaderClaims } from './leader-claims.ts';

type Conflict = readonly [LeaderClaim, LeaderClaim];

/** Two nodes that each claim to lead one generation. */
export function unprovedLeaders(claims: LeaderClaims, group: ObservedGroup): Caveat | undefined {
  const elected = claims.all().filter(isElected);
  const lines = elected.filter((claim) => !isFromStatus(claim));
  // A status may belong to another election that its process logged. If there is none, the log
  // has a gap, and nothing speaks against the status.
  const logging = new Set(lines.map(processOf));
  const unlogged = claims
    .unmixedStatuses()
    .filter((claim) => isElected(claim) && !logging.has(processOf(claim)));
  const events = firstConflict([...lines, ...unlogged], (pair) => group.allKeptData(...pair));
  if (events === undefined) return tornStatusCaveat(firstConflict(elected));
  const summary = `${conflictText(events)}, but ${events[1].node} logged no election; check that every election is logged and flushed, and that \`status\` is right`;
  return { summary, events, isUndecided: true };
}

/** A follower that names another leader than some node of its generation. */
export const unprovedFollowers = (claims: LeaderClaims): Caveat | undefined =>
  tornStatusCaveat(firstConflict(claims.all(), (pair) => !pair.every(isElected)));

const tornStatusCaveat = (events: Conflict | undefined): Caveat | undefined =>
  events && {
    summary: `${conflictText(events)}, which proves nothing, because a status may read the leader and the generation at different times`,
    events,
  };

function firstConflict(
  claims: readonly LeaderClaim[],
  counts: (pair: Conflict) => boolean = () => true,
): Conflict | undefined {
  for (const ofGeneration of Map.groupBy(claims, ({ generation }) => generation).values()) {
    // One claim of each kind, since a status may alternate between two leaders for a whole run.
    const distinct = Array.from(
      Map.groupBy(ofGeneration, (claim) => `${claim.seen.source} ${claimText(claim)}`).values(),
      ([claim]) => claim!,
    );
    for (const status of distinct.filter(isFromStatus)) {
      const other = distinct.find(
        (each) => claimedLeader(each) !== claimedLeader(status) && counts([each, status]),
      );
      if (other !== undefined) return [other, status];
    }
  }
  return undefined;
}

const isElected = ({ event }: LeaderClaim): boolean => event === 'leader-elected';

const processOf = ({ node, seen }: LeaderClaim): string => `${node} ${seen.start}`;

const conflictText = ([other, status]: Conflict): string =>
  `in generation ${status.generation}, ${claimText(other)}, and by its status ${claimText(status)}`;

export const claimText = (claim: LeaderClaim): string =>
  claim.event === 'leader-elected' ? `${claim.node} led` : `${claim.node} followed ${claim.leader}`;
