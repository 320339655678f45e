/**
 * Finds Compose services that listen on a port which their Compose file does not declare. dsp
 * creates links only to declared ports, so no fault can affect the traffic to such a service.
 */
import type { Cluster } from '../../core/seams/runtime.ts';
import type { Rules } from '../../core/model/rules.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';

/** The undeclared ports of each role, in ascending order. */
export type FoundPorts = ReadonlyMap<string, readonly number[]>;

/** Receives the ports that a run finds in its set-up phase; see `../found-ports.ts`. */
export interface PortSearch {
  report(ports: FoundPorts): void;
  /** Whether this attempt must end before its load, so that the next one has links to the ports. */
  needsRestart(): boolean;
}

interface Run {
  readonly cluster: Cluster;
  readonly resolved: ResolvedPlan;
}

/**
 * The roles that listen on ports without links, which the report names as untested. Undefined for
 * plans of older versions, where the rule `followsImages` is off.
 */
export const findUnlinkedRoles = (
  run: Run & { readonly rules: Rules },
): Promise<FoundPorts> | undefined => (run.rules.followsImages ? listeningRoles(run) : undefined);

/** Returns undefined if no role could have such ports, which spares a simulation the `await`. */
export function listeningRoles({ cluster, resolved }: Run): Promise<FoundPorts> | undefined {
  const { topology, listeningPorts } = cluster;
  // Only a role whose ports may still be discovered has `withPorts`.
  const roles = topology.roles.filter(({ name }) => resolved.system.roles[name]!.withPorts);
  if (roles.length === 0 || listeningPorts === undefined) return undefined;
  const found = roles.map(async ({ name, nodes }) => {
    // A node that has exited has no table of sockets.
    const ports = await Promise.all(nodes.map((node) => listeningPorts(node).catch(() => [])));
    return [name, [...new Set(ports.flat())].filter(isFixed).toSorted((a, b) => a - b)] as const;
  });
  return Promise.all(found).then((all) => new Map(all.filter(([, ports]) => ports.length > 0)));
}

/**
 * Whether a port was probably chosen on purpose. Linux assigns random ports from 32768 on, but the
 * conventional ports of gRPC are in that range too.
 */
const isFixed = (port: number): boolean => port < 32_768 || (port >= 50_051 && port <= 50_059);
