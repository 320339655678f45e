/** What all of dsp's own systems have in common: one role, whose program is written against Env. */
import type { Role } from '../src/core/seams/role.ts';
import type { System } from '../src/core/seams/system.ts';
import { soleRole } from '../src/core/model/topology.ts';
import { askStatusAt } from './sdk/host/client-env.ts';
import { probeScript } from './sdk/wire.ts';

/** The port in a container. Nodes that run as processes get their ports assigned. */
const port = 7000;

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
