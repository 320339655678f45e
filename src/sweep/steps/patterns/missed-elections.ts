/**
 * A follower sleeps through two elections, and wakes to the messages of both, the later one first.
 * Each is newer than its own generation when it arrives, but only the first still is when it is
 * handled.
 */
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { exceptNodes, linksFrom, type NodeGroup } from '../elections/stage.ts';

/** Time for released messages to reach the sleeping node's host. */
const deliverySeconds = 0.25;

export const missedElections = electionScenario({
  name: 'missed-elections',
  what: 'A follower is paused during two elections, and then receives the messages of the later one first. It needs 5 nodes',
  finds: "a message's generation is checked when it arrives, but not when it is handled",
  group: 'deposed',
  patterns: ['generation-clock'],
  condition: 'a follower gets the messages of two elections in reverse order',
  faults: [{ family: 'pause', target: 'follower' }],
  // A majority must be left without the follower and one leader.
  needs: { nodesMin: 5, generations: true },
  attemptsMax: 2,
  async play(stage) {
    const { controls, role, first, majority, electionSeconds } = stage;
    const sleeper = majority[0]!;
    const awake = exceptNodes(role.nodes, sleeper);
    const seconds = controls.stopwatch();
    const holdSeconds = 10 * electionSeconds + controls.environment.recoveryBoundSeconds;
    // The sleeper's connections stay open, also to a leader that is cut from the others.
    const connect = (connected: NodeGroup, held: NodeGroup): Promise<void> =>
      stage.connect([connected, ...awake.map((node) => [node, sleeper])], {
        links: linksFrom(held, [sleeper]),
        seconds: holdSeconds,
      });
    await stage.pause(sleeper);
    await connect(exceptNodes(awake, first.node), awake);
    const second = await stage.elected(exceptNodes(awake, first.node), first);
    await connect(exceptNodes(awake, second.node), awake);
    const third = await stage.elected(exceptNodes(awake, second.node), second);
    await connect(awake, exceptNodes(awake, third.node));
    await controls.wait(deliverySeconds);
    if (seconds() > holdSeconds)
      throw new Unreached('the elections took longer than the messages were held');
    await stage.heal();
    await controls.wait(deliverySeconds);
    await stage.resume();
    controls.record.suspect = sleeper;
    return `${sleeper} was paused; the messages of generation ${third.generation} were released to it before those of ${second.generation}`;
  },
});
