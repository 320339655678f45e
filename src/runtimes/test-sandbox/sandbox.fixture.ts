/** The sandbox settings for a service with one database, neither of which runs. */
import { systemFrom } from '../../config/definitions/system.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { postgres } from '../../services/databases/postgres.ts';
import type { SandboxSpec } from './spec.ts';

export function sandboxSpec(
  changes: Partial<SandboxSpec>,
  outside: readonly string[] = [],
): SandboxSpec {
  const db = postgres({ password: 'hunter2' });
  const roles = { db, api: { command: ['node'], ports: { client: 3000 } } };
  const system = systemFrom('config', 'shop', { roles, clients: 'api', outside }, undefined, '.');
  return {
    system,
    topology: topologyOf({ nodes: 1, roles: system.plannedRoles }),
    runFolder: 'unused',
    recorder: { host: '127.0.0.1', port: 4000 },
    nodes: new Map(),
    warn() {},
    ...changes,
  };
}
