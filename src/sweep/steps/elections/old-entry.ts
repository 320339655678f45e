/**
 * Figure 8 of the Raft paper: an entry of an older generation reaches a majority before any entry
 * of the new one. It can still be overwritten then, so it must not count as committed.
 *
 * n1 is cut off with writes that only it has. n3 wins the next generation and takes a write, but n2
 * learns nothing of that. n1 wins the one after, and passes its old entries to n2. At that moment
 * n2 is handed to n3, whose last entry is newer than any that n2 has.
 *
 * Many leaders begin with an empty entry, which arrives together with a short backlog. So later
 * attempts leave a backlog that takes several messages. A wrong leader shows the moment by
 * committing. For a correct one, it is estimated from how long the two backlogs took.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { NodeStatus } from '../../../core/seams/system.ts';
import { electionScenario } from './election-scenario.ts';
import {
  bothOf,
  type Delays,
  groupText,
  linksFrom,
  type NodeGroup,
  quickPollMs,
  type Stage,
} from './stage.ts';
import { Unreached } from '../../unreached.ts';
import { electUnheard, slowElection } from './unheard-leader.ts';

const backlog = { short: 4, long: 240 };
/** Without a mark to watch: how many round trips the returned leader gets in each attempt. */
const blindRoundTrips = [10, 2, 1.2, 1.2];
/** A long backlog that takes this much longer than a short one needs several messages. */
const severalMessagesSeconds = 0.15;

/** How long the returned leaders of a step's earlier attempts took to commit each backlog. */
type CommitSeconds = Partial<Record<keyof typeof backlog, number>>;
const commitSecondsByStep = new WeakMap<object, CommitSeconds>();

interface Return {
  readonly leader: NodeStatus;
  readonly rival: NodeStatus;
  readonly voters: NodeGroup;
  readonly stranded: number;
  readonly markBefore: number;
}

export const oldEntry = electionScenario({
  name: 'old-entry',
  what: 'A former leader is elected again and replicates its old entries. A rival with a newer entry then replaces it, as in figure 8 of the Raft paper',
  finds: 'a leader commits an entry of an older generation by counting its copies',
  group: 'logs',
  condition: "an older generation's entry reaches a majority before any of the new one",
  faults: [{ family: 'kill', target: 'follower' }],
  needs: { generations: true },
  seconds: 22,
  attemptsMax: blindRoundTrips.length,
  async play(stage, attempt) {
    const { controls, first, majority, minority } = stage;
    const earlier = commitSecondsByStep.get(controls.record) ?? {};
    const size = attempt === 0 ? 'short' : 'long';
    // Timings are comparable only with the same delay.
    const delays = slowElection(stage, earlier.short === undefined ? attempt : 0);
    const returned = await returnWithBacklog(stage, backlog[size], delays);
    const { leader, rival, voters, stranded } = returned;
    const hasMark = leader.highWaterMark !== undefined;
    const seconds = controls.stopwatch();
    const mark = hasMark ? await awaitCommit(stage, returned, midwayOf(earlier)) : undefined;
    const measured = { ...earlier, [size]: seconds() };
    if (mark === undefined) await awaitFollower(stage, returned);
    if (!hasMark) await controls.wait(blindRoundTrips[attempt]! * delays.seconds);
    await stage.kill(voters);

    await stage.connect([minority, majority]);
    const [afterKill] = await stage.statusesOf([leader.node]);
    stage.restart();
    const last = await stage.commit(majority, 1, leader);
    if (mark !== undefined && last.node === rival.node)
      await compareAt(stage, last, afterKill?.highWaterMark ?? mark);
    const story = `${leader.node} led again with ${counted(stranded, 'write')} of generation ${first.generation}`;
    if (last.node === rival.node && (hasMark || size === 'short'))
      return `${story}; ${groupText(voters)} followed it, got no newer entry, and elected ${rival.node}`;
    if (!hasMark)
      throw new Unreached(
        `${story}; to see when they arrive, dsp needs a \`highWaterMark\` in \`status\``,
        {
          isFinal: last.node === rival.node,
        },
      );
    // A mark that moved in several steps shows that the kill came too late.
    const wasAtOnce = mark !== undefined && afterKill?.highWaterMark === mark;
    if (wasAtOnce) commitSecondsByStep.set(controls.record, measured);
    const isFinal = wasAtOnce && size === 'long' && midwayOf(measured) === undefined;
    throw new Unreached(`${story}, but passed them on together with a newer entry`, { isFinal });
  },
});

/** Ends when the first leader's side leads again, over slow links to the rival's voters. */
async function returnWithBacklog(stage: Stage, writes: number, delays: Delays): Promise<Return> {
  const { controls, role, first, majority, minority, load } = stage;
  await stage.connect([role.nodes], delays);
  await stage.connect([minority, majority], delays);
  const [stranded, { leader: rival, voters }] = await bothOf(
    load.strand(first.node, writes),
    electUnheard(stage, delays),
  );
  if (stranded === 0) throw new Unreached(`${first.node} received no write once it was cut off`);
  await load.strand(rival.node, 1);

  const marks = (await stage.statusesOf(minority)).map(({ highWaterMark }) => highWaterMark ?? 0);
  const connected = [...minority, ...voters];
  await stage.connect([connected], { links: linksFrom(minority, voters), seconds: delays.seconds });
  stage.restart();
  const leader = await stage.elected(connected, rival);
  if (voters.includes(leader.node))
    throw new Unreached(`${first.node} was not elected again after ${rival.node}`);
  controls.record.suspect = leader.node;
  return { leader, rival, voters, stranded, markBefore: Math.max(...marks) };
}

/** Brings the new leader to the index at which the old one has stopped, to compare their data. */
async function compareAt(stage: Stage, { node }: NodeStatus, mark: number): Promise<void> {
  const [status] = await stage.statusesOf([node]);
  const lacking = mark - (status?.highWaterMark ?? mark);
  if (lacking > 0 && lacking <= backlog.long) await stage.load.write(node, lacking);
  await stage.controls.environment.compareReplicas?.();
}

/** When the first message of a long backlog has arrived and its last has not, if that is known. */
function midwayOf({ short, long }: CommitSeconds): number | undefined {
  if (short === undefined || long === undefined) return undefined;
  return long - short < severalMessagesSeconds ? undefined : short + (long - short) / 3;
}

/** Resolves with the leader's high-water mark as soon as that moves, if it does in time. */
async function awaitCommit(
  stage: Stage,
  { leader, markBefore }: Return,
  secondsMax = 3 * stage.electionSeconds,
): Promise<number | undefined> {
  const moved = await stage.watch(
    [leader.node],
    (statuses) => statuses.find(({ highWaterMark = 0 }) => highWaterMark > markBefore),
    secondsMax,
    quickPollMs,
  );
  return moved?.highWaterMark;
}

async function awaitFollower(stage: Stage, { leader, voters }: Return): Promise<void> {
  const follower = await stage.watch(
    voters,
    (statuses) => statuses.find((status) => status.leader === leader.node),
    3 * stage.electionSeconds,
    quickPollMs,
  );
  if (follower === undefined) throw new Unreached(`no voter named ${leader.node} as its leader`);
}
