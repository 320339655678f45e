/**
 * Converts the user's `defineNemesis` into a nemesis of the harness. Its faults go through the
 * ledger, which records each before it begins, so that it can be undone however the run ends.
 */
import { z } from 'zod';
import { attemptAll } from '../../../nemeses/attempt.ts';
import { faultCycle } from '../../../nemeses/cycle.ts';
import { faultableNodes } from '../../../nemeses/roles.ts';
import { nodeAimFields } from '../../../nemeses/schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  type TargetedFault,
  targetOption,
} from '../../../nemeses/targets.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { present } from '../../core/data/present.ts';
import type { Random } from '../../core/random.ts';
import type { FaultReport, Nemesis, NemesisContext } from '../../core/seams/nemesis.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { roleOf, type Topology } from '../../core/model/topology.ts';
import type { DefinedNemesis } from '../../config/definitions/definitions.ts';
import { commandOfStep, customFault, type FaultTarget } from './custom-fault.ts';

type DrawnFault = TargetedFault & { readonly seed: string };

export function customNemesis(defined: DefinedNemesis): Nemesis {
  const { configPath, name: family, system, definition } = defined;
  const { description = `a nemesis of ${configPath.split(':')[0]}`, role, target } = definition;
  const drawFaults = (context: NemesisContext) => {
    const options = { ...(target && { [`${family}.target`]: target }), ...context.options };
    const drawTarget = drawTargets(family, options, context, { leaderFirst: context.leaderFirst });
    return (drawn: Random, isFirst: boolean): DrawnFault => ({
      ...drawTarget(drawn, isFirst),
      seed: String(drawn.fork('seed').integer(0, 2 ** 30)),
    });
  };
  const runsAlone = 'runsAlone' in definition && definition.runsAlone;
  const steps = definition.stop === undefined ? (['start'] as const) : (['start', 'stop'] as const);
  return {
    family,
    description,
    needs: [],
    schema: {
      variants: (names) => [
        {
          ...nodeAimFields(names),
          seed: z.string().describe('the seed that `start` and `stop` receive'),
        },
      ],
    },
    ...(definition.verify === undefined && { isOneShot: true }),
    ...(runsAlone && { runsAlone: true, isOnlyByName: true }),
    options: targetOption(family),
    custom: {
      ...present({ system, role }),
      preview(topology, node, addressOf) {
        const faultTarget = faultTargetAt(node, [node], 'preview', topology, addressOf);
        return steps.map((which) => {
          const command = commandOfStep(defined, which, faultTarget);
          return `${which}: ${command ? commandLine(command) : `the function ${configPath}.${which}`}`;
        });
      },
    },
    asksForLeader: (options) => asksForLeader(family, options),
    generator(context) {
      const { random, stability } = context;
      return faultCycle({ random, stability, draw: drawFaults(context) });
    },
    drawFault: (context) => drawFaults(context)(context.random, true),
    apply: ({ value }, cluster) => apply(defined, value as DrawnFault, cluster),
    heal: (cluster) => heal(family, cluster),
  };
}

function faultTargetAt(
  node: NodeId,
  targets: readonly NodeId[],
  seed: string,
  topology: Topology,
  addressOf: (node: NodeId) => Address,
): FaultTarget {
  const describe = (id: NodeId) => {
    const { host, port } = addressOf(id);
    return { id, role: roleOf(topology, id)!.name, host, port };
  };
  const others = roleOf(topology, node)!.nodes.filter((each) => !targets.includes(each));
  return {
    node: describe(node),
    targets: targets.map(describe),
    others: others.map(describe),
    seed,
  };
}

/**
 * Injects the fault at each target. Skips a node that is down, or at which the fault is already
 * active, because injecting it would prove nothing.
 */
async function apply(
  defined: DefinedNemesis,
  drawn: DrawnFault,
  cluster: Cluster,
): Promise<FaultReport> {
  const { nodes, topology } = cluster;
  const ledger = cluster.ledger!;
  const { targets: candidates, evidence: targetEvidence } = await resolveTarget(drawn, cluster);
  const isOneShot = defined.definition.verify === undefined;
  // A recorded schedule may name any node, so keep only those that allow faults.
  const targets = candidates.filter((node) => faultableNodes(cluster).includes(node));
  // The state of the fault at each node where it was started.
  const after: Record<string, string> = {};
  let whySkipped = 'none of its targets was running';
  const failures = await attemptAll(targets, async (node) => {
    const isDown = async () => (await nodes.state(node)) !== 'running';
    if (await isDown()) return;
    // A node counts as disturbed if it is down or gives no status. Its state alone lags: a kill may
    // not be read back yet, and a restarted node may not listen yet. A healthy node may refuse a
    // one-shot action too, as when it has no quorum, so that failure never ends the run.
    const isDisturbed = async () =>
      isOneShot || (await isDown()) || (await nodes.status(node)) === undefined;
    const faultTarget = faultTargetAt(node, targets, drawn.seed, topology, nodes.address!);
    const fault = { ...customFault(defined, faultTarget, ledger), isDisturbed };
    if (ledger.state(fault.name) !== undefined || (await ledger.isActiveAlready(fault))) {
      whySkipped = 'verify returned true before start';
      return;
    }
    after[node] = 'unconfirmed';
    // The ledger tracks only what must be undone.
    await (defined.definition.stop === undefined ? fault.apply() : ledger.inject(fault));
    after[node] = isOneShot ? 'done' : 'active';
  });
  const why = isOneShot ? present({ why: failures[0] }) : {};
  const declared = present({ keepsState: defined.definition.keepsState });
  const evidence = { ...targetEvidence, custom: true, ...declared, after, failures, ...why };
  const states = Object.values(after);
  if (states.length === 0)
    return { outcome: 'skipped', evidence: { ...evidence, why: failures[0] ?? whySkipped } };
  const isInstalled = failures.length === 0 && states.length === targets.length;
  return { outcome: isInstalled ? 'installed' : 'indeterminate', evidence };
}

/**
 * Undoes the fault at every node where the ledger has it, under the name that `customFault` gave
 * it.
 */
async function heal(family: string, { ledger, nodes }: Cluster): Promise<FaultReport> {
  const stateAt = (node: NodeId) => ledger!.state(`${family} of ${node}`);
  const affected = nodes.ids.filter((node) => stateAt(node) !== undefined);
  const failures = await attemptAll(affected, (node) => ledger!.undo(`${family} of ${node}`));
  const after = Object.fromEntries(affected.map((node) => [node, stateAt(node) ?? 'healed']));
  return {
    outcome: failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: { after, failures },
  };
}
