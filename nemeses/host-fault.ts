/**
 * Builds the nemeses that change a node's clocks or disk. A `HostFault` says how to install and
 * heal the fault on one node, and which reading verifies it. Dead and paused nodes are changed too.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type {
  FaultEffect,
  FaultReport,
  Nemesis,
  NemesisContext,
} from '../src/core/seams/nemesis.ts';
import type { Capability, Cluster } from '../src/core/seams/runtime.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import type { Options } from './options.ts';
import { faultableNodes } from './roles.ts';
import { nodeAimFields, type OwnFields, targetedSchema } from './schema/common.ts';
import {
  asksForLeader,
  drawTargets,
  resolveTarget,
  affectsDisks,
  type TargetedFault,
  targetNames,
  targetOption,
} from './targets.ts';
import { unlessUnused } from './unused-role.ts';

export interface HostFault<Fault extends object, Reading> extends OwnFields {
  readonly family: string;
  readonly description: string;
  readonly needs: readonly Capability[];
  /** The options besides `FAMILY.target`. */
  readonly options?: Options;
  /** Returns a function that draws a fault as the options allow. Throws on invalid options. */
  drawFaults(options: Options, isReal?: boolean): (random: Random) => Fault;
  /** A returned string is recorded as evidence, in `struck`. */
  install(cluster: Cluster, node: NodeId, fault: Fault): Promise<string | void>;
  heal(cluster: Cluster, node: NodeId): Promise<string | void>;
  /** Reads the current state, often and long enough to detect any fault of this kind. */
  read(cluster: Cluster, node: NodeId): Promise<Reading>;
  /** Replaces `read` after healing. */
  readHealed?(cluster: Cluster, node: NodeId): Promise<Reading>;
  isInstalled(reading: Reading, fault: Fault): boolean;
  isHealthy(reading: Reading): boolean;
  /** Whether the fault has hit anything so far. */
  effect(cluster: Cluster, injected: InstalledHostFault<Fault, Reading>): Promise<FaultEffect>;
}

/** A fault with the evidence of its installation, by node. */
export interface InstalledHostFault<Fault, Reading> extends Evidence<Reading> {
  readonly fault: Fault;
  readonly targets: readonly NodeId[];
}

/** What the history records about installing or healing a fault. */
interface Evidence<Reading> extends FaultEvidence {
  /** What `install` returned, by node. */
  readonly struck?: Readonly<Record<string, string>>;
  /** The reading after the change, by node. */
  readonly after: Readonly<Record<string, Reading>>;
  readonly failures: readonly string[];
}

/** The nemesis of a host fault, with targets drawn by role and quorum. */
export function hostFaultNemesis<Fault extends object, Reading>(
  host: HostFault<Fault, Reading>,
): Nemesis<Fault & TargetedFault> {
  const { family, description, needs, options } = host;
  return {
    family,
    description: `${description} (targets: ${targetNames.join(', ')})`,
    needs,
    schema: targetedSchema(nodeAimFields, host),
    options: { ...options, ...targetOption(family) },
    asksForLeader: (userOptions) => asksForLeader(family, userOptions),
    generator(context: NemesisContext) {
      const { random, stability, options: userOptions } = context;
      const drawFault = host.drawFaults(userOptions, context.isReal);
      const drawTarget = drawTargets(family, userOptions, context, {
        needsData: affectsDisks(needs),
      });
      const draw = (drawn: Random): Fault & TargetedFault => ({
        ...drawFault(drawn),
        ...drawTarget(drawn),
      });
      return faultCycle({ random, stability, draw });
    },
    async apply({ value }, cluster) {
      const fault = value as Fault & TargetedFault;
      const { targets, within, evidence } = await resolveTarget(fault, cluster);
      const report = await changeAll(targets, {
        change: (node) => host.install(cluster, node, fault),
        read: (node) => host.read(cluster, node),
        isChanged: (reading) => host.isInstalled(reading, fault),
      });
      // The measurement tells later whether the fault hit anything. `unlessUnused` turns it into a
      // miss if no other role uses the targets.
      const effect = () => host.effect(within, { fault, targets, ...report.evidence });
      return {
        ...report,
        evidence: { ...evidence, ...report.evidence },
        measure: unlessUnused(cluster, targets, effect) ?? effect,
      };
    },
    heal: (cluster) =>
      changeAll(faultableNodes(cluster), {
        change: (node) => host.heal(cluster, node),
        read: (node) => host.readHealed?.(cluster, node) ?? host.read(cluster, node),
        isChanged: (reading) => host.isHealthy(reading),
      }),
  };
}

interface Change<Reading> {
  readonly change: (node: NodeId) => Promise<string | void>;
  readonly read: (node: NodeId) => Promise<Reading>;
  readonly isChanged: (reading: Reading) => boolean;
}

/** Changes the nodes concurrently, then reads each one back to verify the change. */
async function changeAll<Reading>(
  nodes: readonly NodeId[],
  { change, read, isChanged }: Change<Reading>,
): Promise<FaultReport<Evidence<Reading>>> {
  const results: Record<string, string> = {};
  const failures = await attemptAll(nodes, async (node) => {
    const result = await change(node);
    if (result !== undefined) results[node] = result;
  });
  const readings = await Promise.all(nodes.map(async (node) => [node, await read(node)] as const));
  const areAllChanged = readings.every(([, reading]) => isChanged(reading));
  return {
    outcome: areAllChanged && failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: {
      ...(Object.keys(results).length === 0 ? {} : { struck: results }),
      after: Object.fromEntries(readings),
      failures,
    },
  };
}
