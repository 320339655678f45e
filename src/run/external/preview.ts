/**
 * Lists what a run may do outside dsp's own processes, so that the user sees it beforehand: the
 * running nodes that it connects to, and the user's commands that it may run on them.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { hasExternalRoles, roleAt } from '../../core/model/roles.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { Address } from '../../core/seams/system.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { faultNodes, topologyOf } from '../../core/model/topology.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { reachOf } from './reach.ts';

/** Lines for the user; none for a run without external nodes and custom nemeses. */
export function previewOf(
  plan: Plan,
  resolved: Pick<ResolvedPlan, 'system' | 'nemeses'>,
): string[] {
  const { system, nemeses } = resolved;
  if (!hasExternalRoles(system) && !nemeses.some(({ custom }) => custom)) return [];
  const topology = topologyOf(plan);
  const roleOf = (node: NodeId) => roleAt({ system, topology }, node);
  const addressOf = (node: NodeId): Address =>
    roleOf(node).external?.[node] ?? { host: `<${node}>`, port: roleOf(node).ports?.client ?? 0 };
  /** The user's commands that the nemesis may run at the node, one line each. */
  const stepsAt = (node: NodeId, nemesis: Nemesis): readonly string[] => {
    const { family, needs, custom } = nemesis;
    const commands = roleOf(node).external?.[node]?.commands;
    if (custom === undefined && commands === undefined) return [];
    if (!faultNodes(reachOf(nemesis, system, topology, plan.options)).includes(node)) return [];
    if (custom !== undefined)
      return custom.preview(topology, node, addressOf).map((step) => `${family}, ${step}`);
    return [
      ...(needs.includes('nodes.kill') ? (['kill', 'start'] as const) : []),
      ...(needs.includes('nodes.pause') ? (['pause', 'resume'] as const) : []),
    ].map((name) => `${name}: ${commandLine(commands![name]!)}`);
  };
  const lines = topology.nodes.flatMap((node) => {
    const steps = new Set(nemeses.flatMap((nemesis) => stepsAt(node, nemesis)));
    const external = roleOf(node).external?.[node];
    if (external === undefined && steps.size === 0) return [];
    const where = external ? `at ${external.endpoint}` : '(started by dsp)';
    return [`  ${node} ${where}`].concat(Array.from(steps, (step) => `    ${step}`));
  });
  const custom = nemeses.filter((each) => each.custom).map(({ family }) => family);
  const note = `  ${custom.join(', ')}: shown for a fault with one target; dsp.log has each command that ran`;
  return [
    `${system.name}: dsp uses these nodes, and may run these commands`,
    ...lines,
    ...(custom.length > 0 ? [note] : []),
  ];
}
