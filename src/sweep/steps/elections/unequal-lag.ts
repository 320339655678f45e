/**
 * Two followers lag unequally, and then each leads. The one that is less behind catches up first,
 * and then passes on what it has only just received. ZOOKEEPER-4925 left a hole in exactly that.
 *
 * Three nodes cannot commit while two are away. There the leader keeps the writes of that time, and
 * commits them when the first follower is back.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { electionScenario } from './election-scenario.ts';
import { exceptNodes, type NodeGroup, type Stage } from './stage.ts';
import { Unreached } from '../../unreached.ts';

const writes = 3;

export const unequalLag = electionScenario({
  name: 'unequal-lag',
  what: 'Two followers fall behind by different amounts. The one that is less behind catches up and leads, and then the other does',
  finds: 'a node leaves a gap when it passes on entries that it has just received',
  group: 'logs',
  condition: 'two followers lag unequally, and then each leads',
  needs: { oddNodes: true },
  attemptsMax: 2,
  play: (stage) => lagAndLead(stage, stage.majority.slice(1)),
});

export const doubleLag = electionScenario({
  name: 'double-lag',
  what: 'Two followers fall behind as in `unequal-lag`, and writes are acknowledged while both are away. It needs 5 nodes',
  finds: 'a node leaves a gap in the entries that it passes on, as in ZOOKEEPER-4925',
  group: 'logs',
  condition: 'two followers miss the same acknowledged writes, and then each leads',
  needs: { nodesMin: 5, oddNodes: true },
  attemptsMax: 2,
  play: (stage) => lagAndLead(stage, stage.majority.slice(1, 2)),
});

/** The nodes of `farthest` are cut off first. */
async function lagAndLead(stage: Stage, farthest: NodeGroup): Promise<string> {
  const { role, majority, minority, load } = stage;
  const near = majority[0]!;
  const far = majority.slice(1);
  const withNear = exceptNodes(role.nodes, ...farthest);
  await stage.connect([withNear]);
  const leader = await stage.commit(withNear, writes);

  const rest = exceptNodes(withNear, near);
  await stage.silence(rest, [near]);
  const canCommit = rest.length >= majority.length;
  const missed = await (canCommit
    ? load.write(leader.node, writes)
    : load.strand(leader.node, writes));
  await stage.connect([rest]);
  await stage.connect([[...minority, near]]);
  const third = await stage.commit([...minority, near], writes);
  // Once a client has read the unanswered writes, they may no longer be lost.
  await load.read(third.node, 2 * writes);

  // In each of these majorities, only the intended nodes are up to date.
  await stage.connect([majority]);
  const fourth = await stage.commit(majority, writes);
  await stage.connect([[...minority, ...far]]);
  const fifth = await stage.commit([...minority, ...far], writes, fourth);
  await load.read(fifth.node, 5 * writes);
  if (missed === 0) throw new Unreached(`${leader.node} received no write while both were away`);
  if (fourth.node !== near || !far.includes(fifth.node))
    throw new Unreached(`${fourth.node} and ${fifth.node} led, not the two followers in turn`);
  return `${near} missed ${counted(missed, 'write')} and ${farthest[0]} more; then ${near} led, and after it ${fifth.node}`;
}
