/**
 * Figure 8 of the Raft paper: an entry of an older generation reaches a majority before any entry
 * of the new one. It can still be overwritten then, so it must not count as committed.
 *
 * n1 is cut off with writes that only it has. n3 wins the next generation and takes a write, but n2
 * learns nothing of that. n1 wins the one after, and passes its old entries to n2. At that moment
 * n2 is handed to n3, whose last entry is newer than any that n2 has.
 *
 * Many leaders begin with an empty entry, which arrives together with a short backlog. So later
 * attempts leave a backlog that takes several messages.
 */
import { counted } from '../../../../../checkers/claims/shown.ts';
import type { NodeStatus } from '../../../../core/seams/system.ts';
import { electionScenario } from './election-scenario.ts';
import {
  bothOf,
  groupText,
  linksFrom,
  type NodeGroup,
  quickPollMs,
  type Stage,
  Unreached,
} from './stage.ts';
import { electUnheard, slowElection } from './unheard-leader.ts';

const backlogs = [2, 240, 240, 240];
/** Without a mark to watch: how many round trips the returned leader gets in each attempt. */
const blindRoundTrips = [6, 2, 1.2, 1.2];

export const oldEntry = electionScenario({
  name: 'old-entry',
  group: 'logs',
  condition: "an older generation's entry reaches a majority before any of the new one",
  faults: [{ family: 'kill', target: 'follower' }],
  needs: { generations: true },
  attemptsMax: backlogs.length,
  async play(stage, attempt) {
    const { first, majority, minority, load } = stage;
    const delays = slowElection(stage, attempt);
    await stage.connect([stage.role.nodes], delays);
    await stage.connect([minority, majority], delays);
    const [stranded, { leader: rival, voters }] = await bothOf(
      load.strand(first.node, backlogs[attempt]!),
      electUnheard(stage, delays),
    );
    if (stranded === 0) throw new Unreached(`${first.node} took no write once it was cut off`);
    await load.strand(rival.node, 2);

    const marks = (await stage.statusesOf(minority)).map(({ highWaterMark }) => highWaterMark ?? 0);
    const slowly = { links: linksFrom(minority, voters), seconds: delays.seconds };
    await stage.connect([[...minority, ...voters]], slowly);
    stage.restart();
    const returned = await stage.elected([...minority, ...voters], rival);
    if (voters.includes(returned.node))
      throw new Unreached(`${first.node} was not elected again after ${rival.node}`);
    stage.controls.record.suspect = returned.node;
    const blindSeconds = blindRoundTrips[attempt]! * delays.seconds;
    const mark = await awaitReplication(stage, returned, voters, Math.max(...marks), blindSeconds);
    await stage.kill(voters);

    await stage.connect([minority, majority]);
    const [afterKill] = await stage.statusesOf([returned.node]);
    stage.restart();
    const last = await stage.commit(majority, 4, returned);
    const story = `${returned.node} led again with ${counted(stranded, 'write')} of generation ${first.generation}`;
    if (last.node === rival.node)
      return `${story}; ${groupText(voters)} followed it, got no newer entry, and elected ${rival.node}`;
    if (mark === undefined)
      throw new Unreached(
        `${story}, but a newer entry arrived too; a \`highWaterMark\` in \`status\` lets dsp aim better`,
      );
    // A mark that moved in several steps shows that the kill came too late.
    const isFinal = attempt > 0 && afterKill?.highWaterMark === mark;
    throw new Unreached(`${story}, and a newer entry had arrived too when it committed them`, {
      isFinal,
    });
  },
});

/** Resolves with the leader's high-water mark as soon as that moves, if it does. */
async function awaitReplication(
  stage: Stage,
  leader: NodeStatus,
  voters: NodeGroup,
  markBefore: number,
  blindSeconds: number,
): Promise<number | undefined> {
  const secondsMax = 3 * stage.electionSeconds;
  if (leader.highWaterMark !== undefined) {
    const moved = await stage.watch(
      [leader.node],
      (statuses) => statuses.find(({ highWaterMark = 0 }) => highWaterMark > markBefore),
      secondsMax,
      quickPollMs,
    );
    if (moved !== undefined) return moved.highWaterMark;
  }
  const follower = await stage.watch(
    voters,
    (statuses) => statuses.find((status) => status.leader === leader.node),
    secondsMax,
    quickPollMs,
  );
  if (follower === undefined) throw new Unreached(`no voter named ${leader.node} as its leader`);
  if (leader.highWaterMark === undefined) await stage.controls.wait(blindSeconds);
  return undefined;
}
