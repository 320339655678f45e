/** The node whose disk a step damages, and what all such steps do with it. */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { TargetedFault } from '../../../../nemeses/targets.ts';
import type { Key } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { mayPromote, promote } from '../../audit/promotion.ts';
import { runRound } from '../../audit/round.ts';
import type { RoleMembers, StepControls } from '../../controls.ts';

/** Where no status shows how far a replica is, it gets this long to catch up. */
const catchUpSeconds = 1;
const readRoundsMax = 3;
const loadSeconds = 3;
const readThreads = 4;

export class DamagedNode {
  readonly id: NodeId;
  readonly controls: StepControls;
  readonly role: RoleNodes;
  readonly members: RoleMembers;

  /**
   * The leader can spread its loss most easily. Without one, it is always the same node, because
   * such a system may take long to replace a lost copy.
   */
  constructor(controls: StepControls, role: RoleNodes, members: RoleMembers) {
    this.controls = controls;
    this.role = role;
    this.members = members;
    const { leader } = members;
    const other = role.nodes.findLast((node) => node !== leader) ?? leader!;
    this.id = leader !== undefined && this.mayKill('leader') ? leader : other;
  }

  /** The fields of a fault that hits these nodes. */
  faultAt(order: readonly NodeId[] = [this.id]): TargetedFault {
    return { target: order.length === 1 ? 'one' : 'all', ...this.members.scope, order };
  }

  mayKill(target: string): boolean {
    return (
      this.controls.environment.nodesAllowing({ family: 'kill', target, role: this.role }).length >
      0
    );
  }

  get mayLead(): boolean {
    const { environment, timings } = this.controls;
    return (
      this.members.leader !== undefined &&
      timings.mayFailOver(this.role) &&
      mayPromote(environment, this.role)
    );
  }

  isDead(): Promise<boolean> {
    return this.controls.environment.damage!.isDead(this.id);
  }

  /**
   * Holds the load, and resolves with whether the other nodes have caught up. A write that only
   * this node and a minority have may be lost with its disk, even in a correct system.
   */
  async quiesce(): Promise<boolean> {
    const { controls, role } = this;
    const { statusOf, recoveryBoundSeconds } = controls.environment;
    await controls.load.hold();
    if (role.nodes.length === 1) return true;
    const ownMark = (await statusOf(this.id))?.highWaterMark ?? 0;
    await controls.wait(catchUpSeconds);
    const haveCaughtUp = async (): Promise<boolean> =>
      (await Promise.all(role.nodes.map((each) => statusOf(each)))).every(
        (status) => status !== undefined && (status.highWaterMark ?? ownMark) >= ownMark,
      );
    return controls.waitFor(haveCaughtUp, recoveryBoundSeconds);
  }

  /** Resolves with whether the node runs and the cluster has settled. */
  async rejoins(): Promise<boolean> {
    const { environment, timings } = this.controls;
    const isDecided = async (): Promise<boolean> =>
      (await this.isDead()) || environment.areSettled();
    return (
      (await this.controls.waitFor(isDecided, timings.restartSecondsMax())) &&
      !(await this.isDead())
    );
  }

  /** Makes the node lead, reads its data, `firstKeys` first, and resolves with what it has done. */
  async examine(firstKeys: readonly Key[] = []): Promise<string> {
    const { controls, role, id } = this;
    const hasRejoined = await this.#awaitService();
    if (await this.isDead()) return 'refused to run';
    if (hasRejoined && this.mayLead && !controls.mustStop()) {
      await promote(controls, role, id);
      await this.#awaitService();
    }
    const leads = (await controls.environment.leaderOf(role)) === id;
    const hasKeys = controls.environment.damage!.readableKeys().length > 0;
    const served = hasKeys
      ? `served ${counted(await this.#read(firstKeys), 'key')}`
      : `got ${counted(await this.#watchLoad(), 'read')} of the load`;
    if (await this.isDead()) return `${served} and exited`;
    if (!hasRejoined) return `did not rejoin, and ${served}`;
    return `${leads ? 'led' : 'ran'} and ${served}`;
  }

  /** Some clusters count as settled during an election, so this waits for a write too. */
  async #awaitService(): Promise<boolean> {
    const { driver, timings } = this.controls;
    if (!(await this.rejoins())) return false;
    return driver.isHeld || this.controls.load.waitForWrites(1, timings.restartSecondsMax());
  }

  /** For a workload without a read of one key. Resolves with the reads that went to the node. */
  async #watchLoad(): Promise<number> {
    const { driver, traffic } = this.controls;
    const { readsAt } = traffic.fromNow();
    if (!driver.isHeld) await this.controls.wait(loadSeconds);
    return readsAt.get(this.id) ?? 0;
  }

  /** The audit comes too late for this: it reads a sample, after the damage has been repaired. */
  async #read(firstKeys: readonly Key[]): Promise<number> {
    const { controls } = this;
    const { damage, workload, withoutClients, placement } = controls.environment;
    const unread = new Set([...firstKeys, ...damage!.readableKeys().toReversed()]);
    const servesClients = this.role.servesClients && !withoutClients.includes(this.id);
    const nodes = [servesClients ? this.id : placement.nodeOf(0)];
    let served = 0;
    for (let round = 0; round < readRoundsMax && unread.size > 0; round++) {
      // A node that is still catching up fails its reads at once.
      if (round > 0 && served === 0) await controls.wait(catchUpSeconds);
      const options = { nodes, threadsPerNode: readThreads, operationOf: workload.readOf! };
      for (const { key, completion } of await runRound(controls, {
        ...options,
        keys: [...unread],
      })) {
        unread.delete(key);
        // A key that the node refuses goes last, so that it does not keep the others unread.
        if (completion.type !== 'ok') unread.add(key);
        else if (completion.node === this.id) served += 1;
      }
    }
    if (served === 0 && servesClients && !(await this.isDead()))
      controls.notReached(`${this.id} ran on its damaged disk, but served no read`);
    return served;
  }
}
