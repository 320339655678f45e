/**
 * A leader acknowledges writes, and is cut off before its followers learn that they are committed.
 * Its successor is asked for them at once, while slow disks delay its own first commit. Until then
 * it has the entries, but has not applied them (section 8 of the Raft paper). Slow links would not
 * do, because they delay the heartbeats that confirm a read just as much.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { bothOf, linksFrom, quickPollMs, type Stage } from '../elections/stage.ts';

/** As shares of an election. A vote may take several syncs, so later attempts have quicker ones. */
const syncShares = [0.2, 0.08, 0.04];
const delayShare = 0.25;
/** A write must make its round trips before its client gives up. */
const delaySecondsMax = 0.2;

export const earlyRead = electionScenario({
  name: 'early-read',
  what: 'Just after its election, a leader is asked for the last writes of its predecessor',
  finds: 'a leader serves reads before its first commit',
  group: 'deposed',
  patterns: ['high-water-mark', 'paxos'],
  condition: "a leader is asked for its predecessor's last writes as soon as it is elected",
  faults: [{ family: 'slow-disk', target: 'majority' }],
  attemptsMax: syncShares.length,
  async play(stage, attempt) {
    const { controls, role, majority, electionSeconds } = stage;
    const { scope } = await controls.membersOf(role);
    const syncMs = Math.ceil(1000 * syncShares[attempt]! * Math.min(1, electionSeconds));
    await controls.faults.start('slow-disk', { target: 'all', ...scope, order: majority, syncMs });
    try {
      return await readAtSuccessor(stage);
    } finally {
      await controls.faults.stop('slow-disk');
    }
  },
});

async function readAtSuccessor(stage: Stage): Promise<string> {
  const { role, first, majority, minority, load, electionSeconds } = stage;
  const delays = {
    links: linksFrom([first.node], majority),
    seconds: Math.min(delaySecondsMax, delayShare * electionSeconds),
  };
  await stage.connect([role.nodes], delays);
  // A second write would tell the followers that the first is committed.
  const writes = await load.write(first.node, 1);
  if (writes === 0) throw new Unreached(`${first.node} accepted no write over slow links`);
  const [[old]] = await bothOf(
    stage.statusesOf([first.node]),
    stage.connect([minority, majority], delays),
  );
  const next = await stage.elected(majority, first, quickPollMs);
  const reads = await load.read(next.node, writes);
  if (reads === 0) throw new Unreached(`no client sent a request to ${next.node}`);
  const evidence = `${next.node} got ${counted(reads, 'request')} as soon as it was the leader`;
  if (old?.highWaterMark === undefined || next.highWaterMark === undefined) return evidence;
  if (next.highWaterMark >= old.highWaterMark)
    throw new Unreached(
      `${next.node} had committed the last writes when it was first seen as the leader`,
    );
  return `${evidence}, with the mark ${next.highWaterMark}; that of ${first.node} was ${old.highWaterMark}`;
}
