/**
 * The moves of an election scenario: connect chosen nodes, wait until one leads, kill its voters.
 * A move that does not succeed throws `Unreached`, so a script reads as the story that it builds.
 *
 * The scripts speak of three nodes. With more, each part is played by a group.
 */
import type { FaultValue } from '../../../../nemeses/fault-values.ts';
import { leaderAmong } from '../../../../nemeses/leader.ts';
import { type Link, linkName, majorityOf, type NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { NodeStatus } from '../../../core/seams/system.ts';
import type { RoleMembers, StepControls } from '../../controls.ts';
import { DirectedLoad } from './directed-load.ts';
import { Unreached } from '../../unreached.ts';

export type NodeGroup = readonly NodeId[];

export interface Delays {
  readonly links: readonly Link[];
  readonly seconds: number;
}

const suspectReads = 8;
const usualPollMs = 40;
/** For a moment that must be met before the next message arrives. */
export const quickPollMs = 5;

export const linksFrom = (senders: NodeGroup, receivers: NodeGroup): Link[] =>
  senders.flatMap((from) => receivers.filter((to) => to !== from).map((to) => ({ from, to })));

export const exceptNodes = (nodes: NodeGroup, ...excluded: NodeGroup): NodeId[] =>
  nodes.filter((node) => !excluded.includes(node));

export const groupText = (nodes: NodeGroup): string => nodes.toSorted().join(' and ');

export class Stage {
  readonly controls: StepControls;
  readonly load: DirectedLoad;
  readonly role: RoleNodes;
  /** The leader at the beginning. */
  readonly first: NodeStatus;
  /** The smallest majority without the first leader, and the other nodes. */
  readonly majority: NodeGroup;
  readonly minority: NodeGroup;
  readonly #scope: RoleMembers['scope'];
  readonly #active = new Set<'partition' | 'pause' | 'kill'>();
  #restarting: Promise<void> | undefined;
  /** The groups of the last `connect`, while it delays some links. */
  #delayedGroups: readonly NodeGroup[] | undefined;

  constructor(controls: StepControls, role: RoleNodes, members: RoleMembers, first: NodeStatus) {
    this.controls = controls;
    this.load = new DirectedLoad(controls);
    this.role = role;
    this.first = first;
    this.majority = members.order.slice(0, majorityOf(role.nodes.length));
    this.minority = exceptNodes(members.order, ...this.majority);
    this.#scope = members.scope;
  }

  /** Close to the shortest election timeout. Every wait of a scenario is a multiple of it. */
  get electionSeconds(): number {
    const { timings, environment } = this.controls;
    // One slow election must not make every later cut last far longer than a usual failover.
    const secondsMax = Math.max(
      environment.recoveryBoundSeconds / 6,
      timings.outageSeconds(this.role),
    );
    return Math.min(timings.quickestElectionSeconds(this.role)!, secondsMax);
  }

  /** From now on, two nodes reach each other only if one of the groups has both. */
  async connect(groups: readonly NodeGroup[], delays?: Delays): Promise<void> {
    const { nodes } = this.role;
    const open = new Set(groups.flatMap((group) => linksFrom(group, group)).map(linkName));
    const wiring = {
      cut: linksFrom(nodes, nodes)
        .map(linkName)
        .filter((name) => !open.has(name)),
      delayed: delays?.links.map(linkName) ?? [],
      delayMs: Math.round(1000 * (delays?.seconds ?? 0)),
    };
    this.#delayedGroups = wiring.delayed.length > 0 ? groups : undefined;
    const shape = wiring.cut.length > 0 ? 'chosen-links' : 'held-messages';
    await this.#start('partition', { shape, wiring, order: nodes });
  }

  async heal(): Promise<void> {
    this.#delayedGroups = undefined;
    this.#active.delete('partition');
    await this.controls.faults.stop('partition');
  }

  /** With `lateSeconds`, they will restart that much later than other dead nodes. */
  async kill(nodes: NodeGroup, lateSeconds = 0): Promise<void> {
    const late = lateSeconds > 0 && { restartDelayMs: Math.round(1000 * lateSeconds) };
    await this.#start('kill', {
      target: nodes.length === 1 ? 'one' : 'all',
      order: nodes,
      ...late,
    });
  }

  /** Does not wait, because a node may not be ready before the election that comes next. */
  restart(): void {
    this.#active.delete('kill');
    this.#restarting = this.controls.faults.stop('kill');
    this.#restarting.catch(() => {});
  }

  async pause(...nodes: NodeGroup): Promise<void> {
    await this.#start('pause', { target: nodes.length === 1 ? 'one' : 'all', order: nodes });
  }

  async resume(): Promise<void> {
    this.#active.delete('pause');
    await this.controls.faults.stop('pause');
  }

  /** Polls the nodes until `find` returns something, or the time is over. */
  async watch<Found>(
    nodes: NodeGroup,
    find: (statuses: readonly NodeStatus[]) => Found | undefined,
    secondsMax: number,
    pollMs = usualPollMs,
  ): Promise<Found | undefined> {
    let found: Found | undefined;
    const isFound = async (): Promise<boolean> => {
      found = find(await this.statusesOf(nodes));
      return found !== undefined;
    };
    return (await this.controls.waitFor(isFound, secondsMax, pollMs)) ? found : undefined;
  }

  async statusesOf(nodes: NodeGroup): Promise<NodeStatus[]> {
    const statuses = await Promise.all(
      nodes.map((each) => this.controls.environment.statusOf(each)),
    );
    return statuses.filter((status) => status !== undefined);
  }

  /** Waits until one of the nodes leads a later generation than `previous`, if they report any. */
  async elected(nodes: NodeGroup, previous?: NodeStatus, pollMs?: number): Promise<NodeStatus> {
    const find = (statuses: readonly NodeStatus[]): NodeStatus | undefined => {
      const leader = leaderAmong(nodes, statuses);
      return statuses.find(
        ({ node, role, generation }) =>
          node === leader &&
          role === 'leader' &&
          (generation === 0 || generation > (previous?.generation ?? 0)),
      );
    };
    const found = await this.watch(nodes, find, this.controls.timings.restartSecondsMax(), pollMs);
    if (found === undefined) throw new Unreached(`${groupText(nodes)} elected no leader`);
    return found;
  }

  /** Waits until a leader among the nodes has accepted writes, and resolves with it. */
  async commit(nodes: NodeGroup, writes: number, previous?: NodeStatus): Promise<NodeStatus> {
    const { controls } = this;
    let leader = await this.elected(nodes, previous);
    const isAccepted = async (): Promise<boolean> => {
      if ((await this.load.write(leader.node, writes)) > 0) return true;
      leader = await this.elected(nodes, previous);
      return false;
    };
    if (await controls.waitFor(isAccepted, controls.environment.recoveryBoundSeconds, 200))
      return leader;
    throw new Unreached(`${leader.node} was the leader, but accepted no write`, { isFinal: true });
  }

  /** Longer than any scenario holds messages. */
  get holdSeconds(): number {
    return 2 * this.controls.timings.recoverySecondsMax();
  }

  /**
   * Holds all messages between two groups. A leader that would resign as soon as its connections
   * close goes on taking writes. A later cut discards the messages.
   */
  silence(some: NodeGroup, others: NodeGroup): Promise<void> {
    const links = [...linksFrom(some, others), ...linksFrom(others, some)];
    return this.connect([[...some, ...others]], { links, seconds: this.holdSeconds });
  }

  /** Cuts the first leader's side off, and measures how long the others take to react. */
  async replaceLeader<Result>(meanwhile: () => Promise<Result>): Promise<Result> {
    const seconds = this.controls.stopwatch();
    await this.silence(this.minority, this.majority);
    // The links fell silent at some moment of that call.
    const silentSince = seconds() / 2;
    const elect = async (): Promise<void> => {
      const { timings } = this.controls;
      // The first candidate shows the timeout, however many split votes follow.
      const hasStood = ({ role, generation }: NodeStatus): boolean =>
        role === 'leader' || generation > this.first.generation;
      const find = (statuses: readonly NodeStatus[]) => statuses.find(hasStood);
      const secondsMax = Math.max(
        timings.restartSecondsMax(),
        timings.failoverSecondsMax(this.role),
      );
      if ((await this.watch(this.majority, find, secondsMax)) === undefined) {
        timings.noteNoFailover(this.role);
        throw new Unreached(`${groupText(this.majority)} elected no leader`);
      }
      timings.noteFailover(this.role, { seconds: seconds() - silentSince, isSilent: true });
      timings.noteStagedElection(this.role, seconds() - silentSince);
    };
    const actAndCut = async (): Promise<Result> => {
      const result = await meanwhile();
      await this.connect([this.minority, this.majority]);
      return result;
    };
    return (await bothOf(actAndCut(), elect()))[0];
  }

  /** After a move that failed: resolves with whether the connected nodes are stuck for good. */
  async outlastStall(): Promise<boolean> {
    const { controls, role } = this;
    // No system owes an election over slow links.
    if (this.#delayedGroups && controls.environment.isHeldTo('failover', role))
      await this.connect(this.#delayedGroups).catch((error: unknown) => {
        if (!(error instanceof Unreached)) throw error;
      });
    return (await controls.host.outlastStall?.()) === true;
  }

  /** Heals every fault, and lets the load go on. */
  async clear(): Promise<void> {
    for (const family of ['partition', 'pause', 'kill'] as const)
      if (this.#active.delete(family)) await this.controls.faults.stop(family);
    await this.#restarting;
    await this.#inspectSuspect();
    this.load.release();
  }

  /** Under load the suspect would fall further behind, and a snapshot would repair it unseen. */
  async #inspectSuspect(): Promise<void> {
    const { environment, record, timings } = this.controls;
    if (record.suspect === undefined) return;
    await this.controls.lastUntil(() => environment.areSettled(), timings.outageSeconds(this.role));
    await environment.compareReplicas?.();
    await this.load.read(record.suspect, suspectReads);
  }

  async #start<Family extends 'partition' | 'pause' | 'kill'>(
    family: Family,
    aim: FaultValue<Family>,
  ): Promise<void> {
    this.#active.add(family);
    const { type } = await this.controls.faults.start(family, { ...aim, ...this.#scope }, true);
    if (type !== 'ok') throw new Unreached(`the ${family} could not be confirmed`);
  }
}

/** Like `Promise.all`, but neither is still running when it rejects. */
export async function bothOf<A, B>(a: Promise<A>, b: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([a, b]);
  return Promise.all([a, b]);
}
