/** Checks what a script passes. A wrong value is a usage error, and never a finding. */
import { usageError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { NodeNames, WaitOptions } from '../../core/seams/scenario.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { shown } from '../../core/text/shown.ts';
import type { StepControls } from '../controls.ts';

const usualSecondsMax = 30;
/** An outage is one and a half failovers. */
const outagesMax = 3;

export function nodesNamed({ environment: { roles } }: StepControls, names: NodeNames): NodeId[] {
  const all = roles.flatMap(({ nodes }) => nodes);
  const nodesOf = (name: unknown): readonly NodeId[] => {
    const node = all.find((each) => each === name);
    const nodes = node ? [node] : roles.find((role) => role.name === name)?.nodes;
    if (nodes !== undefined) return nodes;
    if (name instanceof Promise) throw usageError('a promise is not a node', 'add await');
    throw usageError(
      `${shown(name)} is not a node or a role`,
      `await cluster.leader(), await cluster.follower(), or one of ${all.join(', ')}`,
    );
  };
  return [...new Set([names].flat().flatMap(nodesOf))];
}

/** Like `nodesNamed`, for the targets of a fault. */
export function targetsNamed(controls: StepControls, names: NodeNames): NodeId[] {
  const nodes = nodesNamed(controls, names);
  if (nodes.length === 0) throw usageError('the list of nodes is empty');
  const spared = nodes.find((node) => !controls.environment.faultNodes.includes(node));
  if (spared !== undefined) throw usageError(`the role of ${spared} allows no faults`);
  return nodes;
}

export function roleNamed(roles: readonly RoleNodes[], name: string): RoleNodes {
  const role = roles.find((each) => each.name === name);
  if (role !== undefined) return role;
  const names = roles.map((each) => each.name);
  throw usageError(`${shown(name)} is not a role`, nearestHint(name, names));
}

/** One node, and the role in which it may lead: `main`, which may be a joint role, or its own. */
export function memberNamed(
  controls: StepControls,
  main: RoleNodes,
  name: string,
): { readonly node: NodeId; readonly role: RoleNodes } {
  const [node, ...others] = nodesNamed(controls, name);
  if (node === undefined || others.length > 0) throw usageError(`${shown(name)} is not one node`);
  const role = [main, ...controls.environment.roles].find(({ nodes }) => nodes.includes(node))!;
  return { node, role };
}

export function numberAtLeast(min: number, name: string, value: number): number {
  if (Number.isFinite(value) && value >= min) return value;
  const bound = Number.isFinite(min) ? ` of at least ${min}` : '';
  throw usageError(`${name} is ${shown(value)}, not a number${bound}`);
}

/** A system that fails over slowly gets longer by default. */
export function secondsMaxIn(
  { environment, timings }: StepControls,
  { secondsMax }: WaitOptions = {},
): number {
  if (secondsMax !== undefined) return numberAtLeast(0, 'secondsMax', secondsMax);
  const outages = environment.roles.map((role) => timings.outageSeconds(role));
  return Math.max(usualSecondsMax, Math.ceil(outagesMax * Math.max(...outages)));
}

/** A scenario's types may be unchecked, and an ignored option would test something else. */
export function allowOptions<Options extends object>(
  options: Options,
  ...names: (keyof Options & string)[]
): void {
  if (typeof options !== 'object' || Array.isArray(options))
    throw usageError(`${shown(options)} is not an object of options`, names.join(', '));
  const wrong = Object.keys(options).find((key) => !names.some((name) => name === key));
  if (wrong !== undefined)
    throw usageError(`${wrong} is not an option of this call`, nearestHint(wrong, names));
}

/** A cluster need not recover under a fault, so waiting for that would accuse a correct one. */
export function requireNoFault({ faults }: StepControls): void {
  if (faults.active.length === 0) return;
  throw usageError(
    `this needs a healed cluster, but ${faults.active.join(' and ')} is still active`,
    'await cluster.heal()',
  );
}
