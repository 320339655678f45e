/** Starts and ends the faults of one script. */
import { memberChangeFamily } from '../../../nemeses/member-change/nemesis.ts';
import { fields } from '../../core/data/fields.ts';
import { nemesesWith } from '../../core/faults/nemesis-traits.ts';
import { usageError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { NodeNames } from '../../core/seams/scenario.ts';
import type { StepControls } from '../controls.ts';
import { ChangeStep, restoreMembers } from '../steps/membership/change-step.ts';
import { Unreached } from '../unreached.ts';
import { targetsNamed } from './arguments.ts';
import { backgroundOf } from './background.ts';

/** Healing these starts nodes, which may need their links and their peers to become ready. */
const healedLast = new Set(nemesesWith(({ isCrash }) => isCrash === true));

export class ScriptFaults {
  readonly #controls: StepControls;
  /** By event and node, the count when the last fault or healing began. */
  readonly #eventsBefore = new Map<string, number>();

  constructor(controls: StepControls) {
    this.#controls = controls;
    this.forgetEvents();
  }

  /** A fault that is not confirmed makes the step a miss, unless it is optional. */
  async inject(family: string, value: object | undefined, isOptional = false): Promise<void> {
    const controls = this.#controls;
    this.#requireDeclared(family);
    const { order, groups } = fields(value);
    // A cut between groups leaves out the links that allow no faults by itself.
    if (order !== undefined && groups === undefined) targetsNamed(controls, order as NodeNames);
    const fault = controls.environment.completeFault(family, value, controls.random);
    this.forgetEvents();
    await (isOptional
      ? controls.faults.attempt(family, fault)
      : controls.faults.start(family, fault));
    if (controls.environment.isOneShot(family)) await controls.faults.stop(family);
  }

  async heal(family?: string): Promise<void> {
    const controls = this.#controls;
    if (family !== undefined) this.require(family);
    const background = backgroundOf(controls);
    if (family === undefined) background.stopRepeating();
    this.forgetEvents();
    for (const each of this.#inHealingOrder(family)) await controls.faults.stop(each);
    const left = controls.faults.active.filter((each) => each !== memberChangeFamily);
    if (family === undefined || (left.length === 0 && !background.isRepeating))
      await background.finish();
    const restores = family === undefined || family === memberChangeFamily;
    if (restores && controls.faults.active.includes(memberChangeFamily))
      await restoreMembers(controls);
  }

  async healExcept(family: string): Promise<void> {
    const controls = this.#controls;
    this.require(family);
    const kept = this.#inHealingOrder(family);
    this.forgetEvents();
    const ending = this.#inHealingOrder().filter(
      (each) => !kept.includes(each) && !controls.environment.isOneShot(each),
    );
    for (const each of ending) {
      if (kept.length > 0 && healedLast.has(each)) backgroundOf(controls).restartAfter(each);
      else await controls.faults.stop(each);
    }
  }

  async removeMember(role: RoleNodes, node: NodeId): Promise<void> {
    if (!this.#controls.environment.membership?.rosters.has(node))
      throw usageError(`${node} cannot be removed`, 'declare `membership` for its role');
    this.#requireDeclared(memberChangeFamily);
    this.#requireDeclared('partition');
    this.forgetEvents();
    await new ChangeStep(this.#controls, role).removeCutOff(node);
  }

  repeat(action: string, node: NodeId): void {
    this.require(action);
    if (!this.#controls.environment.isOneShot(action))
      throw usageError(`${action} is not a one-shot action`, `await cluster.inject('${action}')`);
    this.forgetEvents();
    this.#requireDeclared(action);
    backgroundOf(this.#controls).repeat(action, node);
  }

  require(family: string): void {
    const { environment } = this.#controls;
    if (environment.canInject(family)) return;
    const why = environment.whyNoFault(family);
    if (why !== undefined)
      throw new Unreached(`${family} cannot be used: ${why}`, { isFinal: true });
    throw usageError(`this run has no nemesis ${family}`, `needs: { faults: ['${family}'] }`);
  }

  /** Confirming a fault or its healing takes time, in which the nodes may already react to it. */
  newEvents(name: string, nodes: readonly NodeId[]): number {
    const before = nodes.reduce((sum, node) => sum + this.#eventsBefore.get(`${name} ${node}`)!, 0);
    return this.#controls.environment.countEvent(name, nodes)! - before;
  }

  forgetEvents(names = this.#controls.environment.eventNames): void {
    const { environment } = this.#controls;
    for (const name of names) {
      for (const node of environment.roles.flatMap(({ nodes }) => nodes))
        this.#eventsBefore.set(`${name} ${node}`, environment.countEvent(name, [node])!);
    }
  }

  /** A scenario may use any nemesis of its run, but a part of a step only those that it names. */
  #requireDeclared(family: string): void {
    this.require(family);
    if (!this.#controls.faults.declared.includes(family))
      throw usageError(`${family} is not in needs.faults`, `needs: { faults: ['${family}'] }`);
  }

  /** The active nemeses that `family` stands for, or all. Members return only after those. */
  #inHealingOrder(family?: string): string[] {
    // A crash at a point is a `kill` or a `power-loss` to the script.
    const isMeant = (active: string): boolean =>
      family === undefined ||
      active === family ||
      (active === 'crash-point' && healedLast.has(family));
    return this.#controls.faults.active
      .filter((active) => isMeant(active) && active !== memberChangeFamily)
      .toSorted((a, b) => Number(healedLast.has(a)) - Number(healedLast.has(b)));
  }
}
