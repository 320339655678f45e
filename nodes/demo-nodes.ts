/**
 * The part of a system's definition that all of dsp's demo systems share: all nodes have the same
 * role, and run a program that uses the outside world only through `Env` (`sdk/env.ts`).
 */
import type { Role } from '../src/core/seams/role.ts';
import type { System } from '../src/core/seams/system.ts';
import { soleRole } from '../src/core/model/topology.ts';
import { askStatusAt } from './sdk/host/client-env.ts';
import { probeScript } from './sdk/wire.ts';

/** The port in a container. Nodes that run as processes get their ports assigned. */
const port = 7000;

/**
 * `module` is the node's entry point. `settled` decides from the nodes' statuses whether the
 * cluster is ready for clients.
 */
export const demoNodes = (
  module: URL,
  settled: Role['settled'],
): Pick<System, 'roles' | 'sessions'> => ({
  roles: {
    [soleRole]: {
      module,
      ports: { client: port, peers: [port] },
      probe: probeScript,
      status: askStatusAt,
      settled,
    },
  },
  // Any node forwards requests to its leader, on any session.
  sessions: { followLeader: false, pooled: false },
});
