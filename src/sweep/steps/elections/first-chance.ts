/**
 * A node that lacks committed entries gets the first chance to be elected. Its voters must compare
 * both the generation and the index of its last entry with their own.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { NodeStatus } from '../../../core/seams/system.ts';
import { electionScenario } from './election-scenario.ts';
import { exceptNodes, groupText, type NodeGroup, type Stage } from './stage.ts';
import { Unreached } from '../../unreached.ts';

/** A new leader may write an entry of its own, besides that of the scenario. */
const strandedWrites = { wanted: 12, min: 3 };

export const longerLog = electionScenario({
  name: 'longer-log',
  what: 'A leader logs writes while it is cut off, and misses an election. It then gets the first chance to be elected',
  finds: 'voters compare only the lengths of logs; conflicting entries are kept or applied',
  group: 'logs',
  condition: 'an old leader returns with a longer, uncommitted log, and may be elected first',
  attemptsMax: 2,
  measuresElection: true,
  async play(stage) {
    const { first, majority, minority, load } = stage;
    const stranded = await stage.replaceLeader(() =>
      load.strand(first.node, strandedWrites.wanted),
    );
    const leader = await stage.commit(majority, 1, first);
    stage.controls.record.suspect = first.node;
    const outcome = await offerElection(stage, minority, leader);
    if (stranded < strandedWrites.min)
      throw new Unreached(`${first.node} took ${counted(stranded, 'write')} once it was cut off`);
    return `${first.node}, the old leader, rejoined with ${counted(stranded, 'write')} that it could not commit, and ${outcome}`;
  },
});

export const shorterLog = electionScenario({
  name: 'shorter-log',
  what: 'A follower misses the last writes, and then gets the first chance to be elected',
  finds: "voters ignore the length of the candidate's log",
  concernsLoyalty: true,
  group: 'logs',
  condition: 'a follower that has missed the last writes may be elected first',
  attemptsMax: 2,
  async play(stage) {
    const behind = stage.majority.slice(0, stage.minority.length);
    const others = exceptNodes(stage.role.nodes, ...behind);
    await stage.connect([others]);
    const leader = await stage.commit(others, 4);
    const outcome = await offerElection(stage, behind, leader);
    return `${groupText(behind)} missed the last writes, and ${outcome}`;
  },
});

/**
 * Connects the favourites to the followers, but not to the leader, whose heartbeats keep those from
 * standing themselves. Followers may refuse all votes while they have a leader, so it then goes.
 */
async function offerElection(
  stage: Stage,
  favourites: NodeGroup,
  leader: NodeStatus,
): Promise<string> {
  const { nodes } = stage.role;
  const others = exceptNodes(nodes, leader.node);
  const voters = exceptNodes(others, ...favourites);
  await stage.connect([others, [leader.node, ...voters]]);
  const asked = await stage.watch(
    voters,
    (statuses) => statuses.find(({ generation }) => generation > leader.generation),
    3 * stage.electionSeconds,
  );
  if (asked === undefined) stage.controls.timings.loyalRoles.add(stage.role.name);
  else stage.controls.timings.loyalRoles.delete(stage.role.name);
  await stage.connect([others]);
  const next = await stage.commit(others, 2, leader);
  const chance = asked
    ? `was the first candidate, in generation ${asked.generation}`
    : `reached ${groupText(voters)} before ${leader.node} was cut off`;
  return `${chance}; ${next.node} was elected`;
}
