/**
 * Changes the members of one role, and remembers what it takes to bring them all back.
 *
 * A call that failed may have taken effect, and one that succeeded may be rolled back, so only the
 * nodes' lists count. One list is not enough to empty a disk either: a Raft leader lists a change
 * before it is committed, and a node that is still a member must not lose its log and its vote.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { MembershipDefinition } from '../../src/core/seams/membership.ts';
import type { Cluster, Nodes } from '../../src/core/seams/runtime.ts';
import { type Clock, nsPerMs, nsPerSecond, sleep } from '../../src/core/time.ts';
import { findLeader } from '../leader.ts';
import { type MemberChangeKind, MemberChangeCalls } from './calls.ts';

/** `listed`: the node has changed its own list. `pending`: it has not responded yet. */
export type RemovalResponse = 'listed' | 'pending' | 'accepted' | 'refused';

/** A node whose removal was requested. */
interface Leaver {
  stage: 'requested' | 'removed' | 'stopped';
  readonly releaseExits: ((wereExpected: boolean) => void) | undefined;
}

/** etcd refuses changes until its members have been connected for 5 s. */
const changeSecondsMax = 15;
/** With the calls that are still open, this stays below the limit for an operation of a nemesis. */
const restoreSecondsMax = 35;
const pendingSeconds = 1;
const retryMs = 250;

export class Roster {
  readonly calls: MemberChangeCalls;
  /** Whether `remove` has ever worked, so that its errors can be taken for the system's. */
  hasRemoved = false;
  readonly #nodes: Nodes;
  readonly #clock: Clock;
  readonly #returnsEmpty: boolean;
  readonly #leavers = new Map<NodeId, Leaver>();
  readonly #openCalls: Promise<unknown>[] = [];

  /** The cluster has only the nodes of the role. */
  constructor(
    definition: MembershipDefinition,
    cluster: Pick<Cluster, 'nodes' | 'clock'>,
    options: Readonly<Record<string, string>>,
  ) {
    this.calls = new MemberChangeCalls(definition, cluster, options);
    this.#nodes = cluster.nodes;
    this.#clock = cluster.clock;
    this.#returnsEmpty = definition.disk === 'empty';
  }

  async leaderAt(node: NodeId): Promise<NodeId | undefined> {
    return (await this.#nodes.status(node))?.leader;
  }

  /** Asks one node once, and leaves the call open if it takes long. */
  async requestRemoval(node: NodeId, member: NodeId): Promise<RemovalResponse> {
    this.#track(member);
    const call = this.calls.change('remove', node, member);
    this.#openCalls.push(call);
    const result = await Promise.race([call, sleep(this.#clock, pendingSeconds * nsPerSecond)]);
    if ((await this.calls.list(node))?.includes(member) === false) return 'listed';
    if (result === undefined) return 'pending';
    return result ? 'accepted' : 'refused';
  }

  async awaitOpenCalls(): Promise<void> {
    await Promise.all(this.#openCalls.splice(0));
  }

  /** Asks the leader until all `witnesses` list the change. Resolves with whether they do. */
  async change(
    kind: MemberChangeKind,
    member: NodeId,
    witnesses: readonly NodeId[],
  ): Promise<boolean> {
    const leaver = this.#track(member);
    const isDone = await this.#retry(this.#deadlineIn(changeSecondsMax), async () => {
      await this.#askLeader(kind, member, witnesses);
      return this.#allList(kind, member, witnesses);
    });
    if (isDone && kind === 'remove') {
      leaver.stage = 'removed';
      this.hasRemoved = true;
    }
    return isDone;
  }

  /** Kills a removed node, which must not take part with data that it is about to lose. */
  async stop(member: NodeId): Promise<void> {
    await (this.#returnsEmpty ? this.#nodes.empty(member) : this.#nodes.kill(member));
    this.#track(member).stage = 'stopped';
  }

  /** Resolves with what went wrong for each node that may not be a member again. */
  async restore(): Promise<string[]> {
    const deadlineNs = this.#deadlineIn(restoreSecondsMax);
    const failures: string[] = [];
    for (const [member, leaver] of this.#leavers) {
      let obstacle: string | undefined;
      const isBack = await this.#retry(deadlineNs, async () => {
        obstacle = await this.#bringBack(member, leaver);
        return obstacle === undefined;
      });
      const wasRemoved = leaver.stage !== 'requested';
      // A cluster that has kept its members and elects no leader is left to the check of recovery.
      if (!isBack && (wasRemoved || obstacle !== noLeader))
        failures.push(`${member} could not be made a member again: ${obstacle}`);
      if (isBack || !wasRemoved) leaver.releaseExits?.(wasRemoved);
      this.#leavers.delete(member);
    }
    return failures;
  }

  /** Takes the next steps, and resolves with what is still missing. */
  async #bringBack(member: NodeId, leaver: Leaver): Promise<string | undefined> {
    const { errors } = this.calls;
    const present = this.#nodes.ids.filter(
      (node) => node === member || (this.#leavers.get(node)?.stage ?? 'requested') === 'requested',
    );
    const others = present.filter((node) => node !== member);
    if (leaver.stage === 'requested') {
      const leader = await this.#leaderAmong(present);
      if (leader === undefined) return noLeader;
      const members = await this.calls.list(leader);
      if (members === undefined) return errors.list;
      if (members.includes(member)) return undefined;
      if (this.#returnsEmpty && !(await this.#allList('remove', member, members)))
        return 'only some nodes list its removal';
    }
    if (leaver.stage !== 'stopped') await this.stop(member);
    if (!this.#returnsEmpty) await this.#launch(member);
    await this.#askLeader('add', member, present);
    // A new member of etcd exits if the peer that it asks has not applied the change yet.
    if (!(await this.#allList('add', member, others)))
      return errors.add ?? errors.list ?? 'not every node lists it';
    await this.#launch(member);
    const hasJoined = (await this.leaderAt(member)) !== undefined;
    return hasJoined ? undefined : 'it was added, but does not run or knows no leader';
  }

  /** Does not wait for the node, which may get ready only as a member. */
  async #launch(member: NodeId): Promise<void> {
    if ((await this.#nodes.state(member)) !== 'dead') return;
    const started = this.#nodes.restart(member).catch(() => {});
    await Promise.race([started, sleep(this.#clock, pendingSeconds * nsPerSecond)]);
  }

  /** Makes no call if the leader lists the change already, so it need not be idempotent. */
  async #askLeader(
    kind: MemberChangeKind,
    member: NodeId,
    candidates: readonly NodeId[],
  ): Promise<void> {
    const leader = await this.#leaderAmong(candidates);
    if (leader === undefined) return;
    const isListed = (await this.calls.list(leader))?.includes(member);
    if (isListed === (kind === 'remove')) await this.calls.change(kind, leader, member);
  }

  async #allList(
    kind: MemberChangeKind,
    member: NodeId,
    nodes: readonly NodeId[],
  ): Promise<boolean> {
    const lists = await Promise.all(nodes.map((node) => this.calls.list(node)));
    return lists.length > 0 && lists.every((list) => list?.includes(member) === (kind === 'add'));
  }

  async #leaderAmong(ids: readonly NodeId[]): Promise<NodeId | undefined> {
    const { leader, isKnown } = await findLeader({ ...this.#nodes, ids });
    return isKnown ? leader : undefined;
  }

  #track(member: NodeId): Leaver {
    const leaver = this.#leavers.get(member) ?? {
      stage: 'requested',
      releaseExits: this.#nodes.holdExits?.(member, 'removal'),
    };
    this.#leavers.set(member, leaver);
    return leaver;
  }

  #deadlineIn(seconds: number): number {
    return this.#clock.now() + seconds * nsPerSecond;
  }

  async #retry(deadlineNs: number, attempt: () => Promise<boolean>): Promise<boolean> {
    while (!(await attempt())) {
      if (this.#clock.now() >= deadlineNs) return false;
      await sleep(this.#clock, retryMs * nsPerMs);
    }
    return true;
  }
}

const noLeader = 'no node names a leader';
