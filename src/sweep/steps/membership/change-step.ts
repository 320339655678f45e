/** What the steps that change members share: they begin and end with the whole cluster. */
import {
  memberChangeFamily,
  type MemberChangeFault,
} from '../../../../nemeses/member-change/nemesis.ts';
import type { Roster } from '../../../../nemeses/member-change/roster.ts';
import { environmentError } from '../../../core/errors.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { Entry } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { problemIn } from '../../../run/sweeps/violations.ts';
import type { RoleMembers, StepControls } from '../../controls.ts';

const listPollMs = 250;
const writesWanted = 5;

export class ChangeStep {
  readonly controls: StepControls;
  readonly role: RoleNodes;
  readonly roster: Roster;

  constructor(controls: StepControls, role: RoleNodes) {
    this.controls = controls;
    this.role = role;
    this.roster = controls.environment.membership!.rosters.get(role.nodes[0]!)!;
  }

  /**
   * Runs a script, which heals its partitions and kills, and brings all members back. If that
   * fails, the user's functions may be at fault, so the run ends with an error and not a verdict.
   */
  async run(script: (step: ChangeStep, members: RoleMembers) => Promise<void>): Promise<void> {
    const { controls } = this;
    const { listeners } = controls.environment;
    if (!(await this.#isComplete())) return;
    const members = await controls.membersOf(this.role);
    if (members.leader === undefined) return controls.miss('no node was the leader');
    const seen = { hasFinding: false };
    const watch = (entry: Entry): void => {
      seen.hasFinding ||= problemIn(entry) !== undefined;
    };
    listeners.add(watch);
    await script(this, members);
    const { type, value } = await controls.heal(memberChangeFamily);
    listeners.delete(watch);
    if (type === 'ok' || seen.hasFinding) return;
    throw environmentError(
      evidenceOf(value).why ?? 'the members could not be restored in time',
      `check membership.add and membership.disk, and the node's log; or --option sweep.skip=${memberChangeFamily}`,
    );
  }

  change(fault: MemberChangeFault): Promise<Entry> {
    return this.controls.attempt(memberChangeFamily, fault);
  }

  /** Refused connections are confirmed at once, before a leader can step down. */
  async cutOff(side: readonly NodeId[]): Promise<boolean> {
    const order = this.role.nodes;
    const groups = [side, order.filter((node) => !side.includes(node))];
    const { type } = await this.controls.start('partition', { groups, order, mode: 'disconnect' });
    return type === 'ok';
  }

  async kill(node: NodeId): Promise<void> {
    const scope = this.controls.environment.hasRoles && { role: this.role.name };
    await this.controls.start('kill', { target: 'one', ...scope, order: [node] });
  }

  /** A new write also decides every change that was still uncommitted. */
  async awaitWrites(): Promise<void> {
    const { traffic, timings } = this.controls;
    if (traffic.writes === 0) await this.controls.wait(timings.outageSeconds(this.role));
    else await this.controls.requireWrites(writesWanted);
  }

  /**
   * Reports a node whose list differs from its leader's for the whole recovery bound, while the
   * cluster accepts writes. `connected` have no fault between them.
   */
  async compareLists(connected: readonly NodeId[], situation: string): Promise<void> {
    const { environment, traffic } = this.controls;
    const { recoveryBoundSeconds } = environment;
    const leader = await environment.leaderOf(this.role);
    if (leader === undefined || !connected.includes(leader)) return;
    for (const node of connected.filter((each) => each !== leader)) {
      const writesBefore = traffic.writes;
      let difference: string | undefined;
      const isResolved = async (): Promise<boolean> => {
        difference = await this.#differenceOf(node, leader);
        return difference === undefined;
      };
      if (await this.controls.waitFor(isResolved, recoveryBoundSeconds, listPollMs)) continue;
      const isCertain = traffic.writes > writesBefore;
      return environment.membership!.report({
        type: 'members-differ',
        from: node,
        to: leader,
        summary: `the nodes disagree about the members ${recoveryBoundSeconds} s after ${situation}: ${difference}`,
        isCertain,
        // A busy host does not excuse a node that responded throughout, and is in touch.
        othersServed: isCertain && (await this.roster.leaderAt(node)) === leader,
      });
    }
  }

  /** A failed call proves nothing, and a removed node need not learn of its removal. */
  async #differenceOf(node: NodeId, leader: NodeId): Promise<string | undefined> {
    const { calls } = this.roster;
    const [own, ofLeader] = await Promise.all([calls.list(node), calls.list(leader)]);
    if (!own || !ofLeader?.includes(node) || own.join() === ofLeader.join()) return undefined;
    return `${node} lists ${own.join(' ') || 'none'}, and ${leader} lists ${ofLeader.join(' ')}`;
  }

  /** Also shows that `list` works at every node. */
  async #isComplete(): Promise<boolean> {
    const { controls, role } = this;
    const { calls } = this.roster;
    let why = '';
    const doAllListAll = async (): Promise<boolean> => {
      for (const node of role.nodes) {
        const members = await calls.list(node);
        if (members?.length === role.nodes.length) continue;
        why = calls.errors.list ?? `before any change, ${node} lists only [${members?.join(' ')}]`;
        return false;
      }
      return true;
    };
    const secondsMax = controls.timings.outageSeconds(role);
    if (await controls.waitFor(doAllListAll, secondsMax, listPollMs)) return true;
    controls.miss(why);
    return false;
  }
}
