/**
 * Rejects plan settings that cannot work with external nodes, which already run and which dsp did
 * not start, or with custom nemeses, which run the user's commands.
 */
import { roleShapeNames, shapeNames } from '../../../nemeses/partition-roles.ts';
import { usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { hasExternalRoles, startsNoNode } from '../../core/model/roles.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { exposure } from '../../runtimes/network/exposure.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { previewOf } from './preview.ts';
import { whyNoPrefix } from './key-prefix.ts';
import { unreachable } from './reach.ts';

export function validateExternal(plan: Plan, resolved: ResolvedPlan): void {
  const { system, workload, nemeses, runtime } = resolved;
  const custom = nemeses.find((nemesis) => nemesis.custom !== undefined);
  if (custom !== undefined && runtime.isVirtual)
    throw usageError(
      `--nemesis: ${custom.family} acts on real nodes, and those of --runtime ${plan.runtime} are simulated`,
      '--runtime process',
    );
  for (const nemesis of nemeses) {
    const error = unreachable(nemesis, system);
    if (error !== undefined) throw error;
  }
  // Evaluates the commands of custom nemeses, so that their errors surface before the run.
  previewOf(plan, resolved);
  if (!hasExternalRoles(system)) return;
  const running = `${system.name} has nodes that already run`;
  if (!runtime.hasHostProxies)
    throw usageError(`--runtime ${plan.runtime}: ${running}`, '--runtime process');
  if (plan.network === 'own')
    throw usageError(
      `--network own: ${running}, outside any such network`,
      `leave it out; then ${exposure}`,
    );
  const why = system.keyPrefix === false ? undefined : whyNoPrefix(workload, system);
  if (why !== undefined)
    throw usageError(
      `--workload: ${workload.name} ${why}, so dsp cannot keep it apart from the data of earlier runs`,
      "remove that data in the system's setUp, and set keyPrefix: false: docs/guides/running-clusters.md",
    );
  rejectPeerLinkOptions(plan, resolved);
}

/**
 * Rejects options that target links between external nodes. dsp has no such links, so the fault
 * would silently affect fewer links than the user expects.
 */
function rejectPeerLinkOptions(plan: Plan, { system }: ResolvedPlan): void {
  const { roles } = topologyOf(plan);
  const external = roles.filter((role) => role.external);
  const refuse = (option: string): never => {
    throw usageError(
      `option ${option}: dsp has no links between nodes that already run`,
      'defineNemesis can cut them with your commands: docs/guides/scenarios.md#custom-faults',
    );
  };

  // A target that names the links among the peers of an external role.
  const peers = external.map(({ name }) => `${name}:peers`);
  if (startsNoNode(system)) peers.push('peers');
  for (const family of plan.nemeses) {
    const words = plan.options[`${family}.target`]?.split(',') ?? [];
    if (words.some((word) => peers.includes(word))) refuse(`${family}.target`);
  }
  if (!plan.nemeses.includes('partition')) return;

  // A shape that splits peers, if dsp starts no peers that it could split.
  const betweenRoles = new Set(['one', ...roleShapeNames]);
  const isPeerShape = (shape: string) =>
    shapeNames.some((each) => each === shape && !betweenRoles.has(each));
  const startsPeers = roles.some(({ hasPeers, nodes }) => hasPeers && nodes.length > 1);
  if (!startsPeers && plan.options['partition.shape']?.split(',').some(isPeerShape))
    refuse('partition.shape');

  // Groups, as in `a,b/c`, that put external nodes on more than one side.
  const names = new Set<string>(external.flatMap(({ name, nodes }) => [name].concat(nodes)));
  const groups = plan.options['partition.groups']?.split('/') ?? [];
  const withExternal = groups.filter((group) => group.split(',').some((n) => names.has(n.trim())));
  if (withExternal.length > 1) refuse('partition.groups');
}
