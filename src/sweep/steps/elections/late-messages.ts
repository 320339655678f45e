/**
 * Messages of one generation arrive in a later one. The links hold them meanwhile, and keep their
 * connections open.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { Link } from '../../../core/model/ids.ts';
import { electionScenario } from './election-scenario.ts';
import { bothOf, exceptNodes, groupText, linksFrom, type NodeGroup, type Stage } from './stage.ts';
import { Unreached } from '../../unreached.ts';

/** Time for requests to reach a paused node, and for released messages to be handled. */
const deliverySeconds = 0.25;

/**
 * A leader is paused beyond its lease, with reads in flight. When it wakes, nothing tells it of its
 * successor. Then the others get its old messages, and last it gets their old responses.
 */
export const staleLease = electionScenario({
  name: 'stale-lease',
  what: 'A leader is paused and its messages are held back. After an election it wakes up to waiting reads, and then the messages arrive',
  finds: "a pause extends the leader's lease; outdated responses confirm a read",
  group: 'votes',
  condition: 'a leader wakes to reads after an election, and its old messages arrive',
  faults: [{ family: 'pause', target: 'leader' }],
  attemptsMax: 2,
  async play(stage) {
    const { controls, first, load } = stage;
    const old = first.node;
    const others = exceptNodes(stage.role.nodes, old);
    const inbound = linksFrom(others, [old]);
    const messages = new HeldMessages(stage, [stage.role.nodes]);
    // The pause does not wait for the links, or the lease might end before it begins.
    const pausing = controls.wait(stage.electionSeconds / 10).then(() => stage.pause(old));
    await bothOf(messages.hold(inbound), pausing);
    await messages.hold([...inbound, ...linksFrom([old], others)]);
    const next = await stage.commit(others, 3, first);
    const waking = controls.wait(deliverySeconds).then(() => stage.resume());
    const [reads] = await bothOf(load.read(old, 3), waking);
    messages.requireHeld();
    await load.strand(old, 4);
    await messages.hold(inbound);
    await bothOf(load.read(old, 7), messages.release());
    if (reads === 0) throw new Unreached(`no client sent a request to ${old}`);
    controls.record.suspect = old;
    return `${old} woke to ${counted(reads, 'request')} after ${next.node} had accepted writes; its messages were held until then`;
  },
});

/**
 * An old leader's entries arrive where its successor has committed others. The successor's messages
 * to it are discarded, so that it later catches up from the logs that it may have damaged.
 */
export const lateAppends = electionScenario({
  name: 'late-appends',
  what: "An old leader's entries reach its followers after its successor has committed other entries",
  finds: 'followers accept entries from an old leader',
  group: 'votes',
  condition: "an old leader's writes arrive after its successor has committed others",
  attemptsMax: 2,
  async play(stage) {
    const { controls, role, first, load } = stage;
    const old = first.node;
    const others = exceptNodes(role.nodes, old);
    const inbound = linksFrom(others, [old]);
    const messages = new HeldMessages(stage, [role.nodes]);
    await messages.hold([...inbound, ...linksFrom([old], others)]);
    const stranded = await load.strand(old, 6);
    if (stranded === 0)
      throw new Unreached(`${old} received no write while its messages were held`);
    const next = await stage.commit(others, 3, first);
    messages.requireHeld();
    await messages.hold(inbound);
    await controls.wait(deliverySeconds);
    await stage.connect([others]);
    controls.record.suspect = old;
    return `${old} took ${counted(stranded, 'write')}; its messages were released after ${next.node} had accepted others`;
  },
});

/** A candidate gets its votes when it stands in a later generation, and has missed writes. */
export const lateVotes = electionScenario({
  name: 'late-votes',
  what: 'A candidate receives its votes when it is already a candidate in a later generation',
  finds: 'a candidate counts old votes',
  group: 'votes',
  condition: 'votes reach a candidate in a later generation',
  needs: { generations: true },
  attemptsMax: 2,
  async play(stage) {
    const { role, first, majority, electionSeconds } = stage;
    const candidate = majority[0]!;
    const voters = majority.slice(1);
    const others = exceptNodes(role.nodes, candidate);
    const inbound = linksFrom(voters, [candidate]);
    const laterThan = (nodes: NodeGroup, earlier: number, elections: number) =>
      stage.watch(
        nodes,
        (statuses) => statuses.find(({ generation }) => generation > earlier),
        elections * electionSeconds,
      );
    // A candidate that lacks the last entries of the load would get no vote.
    await stage.controls.wait(deliverySeconds);
    const messages = new HeldMessages(stage, [majority, others]);
    await messages.hold(inbound);
    const asking = await laterThan([candidate], first.generation, 3);
    if (asking === undefined)
      throw new Unreached(
        `${candidate} started no election while it was cut off from the voters, so there was no vote to delay`,
        { isFinal: true },
      );
    let voter = await laterThan(voters, first.generation, 0.5);
    if (voter === undefined) {
      // These voters refuse while they have a leader, and without it they stand themselves. So the
      // candidate first gets so far ahead that only its request can bring them to its generation.
      const ahead = (await laterThan([candidate], first.generation + 2, 6)) ?? asking;
      await messages.hold(inbound, [majority]);
      voter = await laterThan(voters, ahead.generation, 5);
    }
    if (voter === undefined) throw new Unreached(`no voter entered the generation of ${candidate}`);
    await messages.hold([...inbound, ...linksFrom([candidate], voters)]);
    const next = await stage.commit(others, 3, voter);
    const standing = await laterThan([candidate], next.generation, 6);
    if (standing === undefined) throw new Unreached(`${candidate} did not start another election`);
    messages.requireHeld();
    await messages.release();
    return `${candidate} asked ${groupText(voters)} in generation ${voter.generation}, and the response was held until generation ${standing.generation}`;
  },
});

class HeldMessages {
  readonly #stage: Stage;
  readonly #groups: readonly NodeGroup[];
  readonly #seconds: () => number;

  constructor(stage: Stage, groups: readonly NodeGroup[]) {
    this.#stage = stage;
    this.#groups = groups;
    this.#seconds = stage.controls.stopwatch();
  }

  /** Holds these links, and releases any others. */
  hold(links: readonly Link[], groups = this.#groups): Promise<void> {
    return this.#stage.connect(groups, { links, seconds: this.#stage.holdSeconds });
  }

  requireHeld(): void {
    if (this.#seconds() > this.#stage.holdSeconds)
      throw new Unreached('the election took longer than the messages were held');
  }

  async release(): Promise<void> {
    await this.#stage.controls.wait(deliverySeconds);
    await this.#stage.heal();
    await this.#stage.controls.wait(deliverySeconds);
  }
}
