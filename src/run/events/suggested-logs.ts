/** Suggests the line `logs` for nodes whose output fits a shipped mapping. */
import { logMappings } from '../../../nodes/log-mappings/registry.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { NodeLog } from '../../core/seams/checker.ts';
import { readNodeLogs } from '../../store/node-logs.ts';
import { roleDeclarationOf, type DeclaringSystem } from './declarations.ts';

/** A mapping's signature is logged during startup. */
const linesMax = 1000;

/** One sentence for each role. A single node has no elections to judge. */
export function suggestedLogs(
  system: DeclaringSystem,
  { roles }: Pick<Topology, 'roles'>,
  runFolder: string,
): string[] {
  if (usesEnv(system)) return [];
  return roles.flatMap(({ name: role, nodes }) => {
    const { mapping, traced } = roleDeclarationOf(system, role);
    const isExcluded = system.roles[role]!.patterns?.length === 0;
    if (nodes.length < 2 || mapping !== undefined || traced.length > 0 || isExcluded) return [];
    const name = mappingFor(readNodeLogs(runFolder).filter(({ node }) => node === nodes[0]));
    if (name === undefined) return [];
    const owner = roles.length === 1 ? 'the system' : `the role ${role}`;
    return `dsp can check the elections in the log of ${nodes[0]}: add \`logs: '${name}'\` to ${owner}`;
  });
}

function mappingFor(logs: readonly NodeLog[]): string | undefined {
  const lines = logs.flatMap((log) => Iterator.from(log.lines).take(linesMax).toArray());
  return Object.entries(logMappings).find(([, { signature }]) =>
    lines.some((line) => signature.test(line)),
  )?.[0];
}
