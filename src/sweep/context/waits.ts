/** The `until` of a script. A timeout throws `Unreached`, with how far it got. */
import { counted } from '../../../checkers/claims/shown.ts';
import { usageError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { PlacedWaitOptions, ScenarioWaits, WaitOptions } from '../../core/seams/scenario.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import type { StepControls } from '../controls.ts';
import type { StepSpec } from '../step-spec.ts';
import { awaitNewLeader } from '../steps/failover.ts';
import { awaitReaction } from '../steps/reaction.ts';
import { Unreached } from '../unreached.ts';
import {
  allowOptions,
  memberNamed,
  nodesNamed,
  numberAtLeast,
  requireNoFault,
  secondsMaxIn,
} from './arguments.ts';
import type { ScriptFaults } from './faults.ts';

/** A crash often has to follow its writes closely. */
const countPollMs = 5;

export const waitsOf = (
  controls: StepControls,
  role: RoleNodes,
  faults: ScriptFaults,
): ScenarioWaits => ({
  async writes(count = 1, options = {}) {
    // A later write to the same key would hide the loss of one of these.
    if (!controls.crashWrites.isAfterCrash) controls.crashWrites.beforeCrash('half');
    const { acceptedWritesAt } = controls.traffic.fromNow();
    await awaitCount(controls, count, 'acknowledged write', options, sumIn(acceptedWritesAt));
  },
  async reads(count = 1, options = {}) {
    await awaitCount(controls, count, 'read', options, sumIn(controls.traffic.fromNow().readsAt));
  },
  async event(name, { count = 1, ...options } = {}) {
    const { eventNames } = controls.environment;
    if (!eventNames.includes(name))
      throw usageError(
        `this run observes no event ${name}`,
        eventNames.length > 0
          ? nearestHint(name, eventNames)
          : 'declare it in `events` of the system',
      );
    await awaitCount(controls, count, `${name} event`, options, (nodes) =>
      faults.newEvents(name, nodes),
    );
    faults.forgetEvents([name]);
  },
  async newLeader(name, options = {}) {
    allowOptions(options, 'secondsMax');
    const old = memberNamed(controls, role, name);
    const secondsMax = secondsMaxIn(controls, options);
    const leader = await awaitNewLeader(controls, old.role, old.node, secondsMax);
    if (leader === undefined)
      throw new Unreached(`no node took over from ${old.node} in ${secondsMax} s`);
    return leader;
  },
  reaction: () => awaitReaction(controls, role),
  async settled(options = {}) {
    allowOptions(options, 'secondsMax');
    if (await isMetInTime(controls, () => controls.environment.areSettled(), options)) return;
    throw new Unreached(`the nodes did not agree within ${secondsMaxIn(controls, options)} s`);
  },
  recovered: () => awaitCheckpoint(controls, 'recovery'),
  async condition(description, isMet, options = {}) {
    allowOptions(options, 'secondsMax');
    if (await isMetInTime(controls, isMet, options)) return;
    throw new Unreached(
      `"${description}" did not become true in ${secondsMaxIn(controls, options)} s`,
    );
  },
  elapsed: (seconds) => controls.wait(numberAtLeast(0, 'seconds', seconds)),
});

/** Ends the script if the cluster does not recover, or a violation is seen. */
export async function awaitCheckpoint(
  controls: StepControls,
  upTo: 'recovery' | 'audit',
  step?: StepSpec,
): Promise<void> {
  requireNoFault(controls);
  controls.driver.isHeld = false;
  if (await controls.host.checkpoint(upTo, step)) return;
  throw controls.mustStop()
    ? stopped()
    : new Unreached('the cluster did not recover', { isFinal: true });
}

export const stopped = (): Unreached => new Unreached('it stopped at a finding', { isFinal: true });

const sumIn =
  (counts: ReadonlyMap<NodeId, number>) =>
  (nodes: readonly NodeId[]): number =>
    nodes.reduce((sum, node) => sum + (counts.get(node) ?? 0), 0);

async function awaitCount(
  controls: StepControls,
  count: number,
  noun: string,
  options: PlacedWaitOptions,
  countAt: (nodes: readonly NodeId[]) => number,
): Promise<void> {
  numberAtLeast(1, 'count', count);
  allowOptions(options, 'at', 'notAt', 'secondsMax', 'optional');
  const all = controls.environment.roles.flatMap((role) => role.nodes);
  const excluded = nodesNamed(controls, options.notAt ?? []);
  const nodes = nodesNamed(controls, options.at ?? all).filter((node) => !excluded.includes(node));
  if (await isMetInTime(controls, () => countAt(nodes) >= count, options, countPollMs)) return;
  if (options.optional) return;
  const location = nodes.length < all.length ? ` at ${nodes.join(', ') || 'no node'}` : '';
  throw new Unreached(
    `timed out after ${secondsMaxIn(controls, options)} s waiting for ${counted(count, noun)}${location}, and saw ${countAt(nodes)}`,
  );
}

async function isMetInTime(
  controls: StepControls,
  isMet: () => boolean | Promise<boolean>,
  options: WaitOptions,
  pollMs?: number,
): Promise<boolean> {
  const isOver = await controls.waitFor(
    () => controls.mustStop() || isMet(),
    secondsMaxIn(controls, options),
    pollMs,
  );
  if (controls.mustStop()) throw stopped();
  return isOver;
}
