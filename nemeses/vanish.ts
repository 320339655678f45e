/**
 * vanish: hosts disappear, as when a cable is pulled or a virtual machine is stopped. After a kill
 * the kernel closes the node's connections. Here the other ends are not notified, so they keep
 * their locks, sessions and pool slots.
 */
import { z } from 'zod';
import { usageError } from '../src/core/errors.ts';
import type { HalfOpenMode } from '../src/core/seams/connections.ts';
import { nodeFaultNemesis } from './node-fault.ts';
import { choice } from './options.ts';

const option = 'vanish.connections';
const modes = ['reset', 'stay', 'silent'] as const satisfies HalfOpenMode[];

const nodeFault = nodeFaultNemesis<{ readonly connections?: HalfOpenMode }>({
  family: 'vanish',
  description: 'kills nodes without closing their connections, and later restarts them',
  needs: ['nodes.kill', 'links.half-open'],
  stateAfter: 'dead',
  async apply({ links, nodes }, node, { connections = 'reset' }) {
    const halfOpen = await links.connections!.vanish(node, connections);
    await nodes.kill(node);
    return { state: 'dead', halfOpen };
  },
  undo: (nodes, node) => nodes.restart(node),

  options: {
    [option]:
      'what happens to half-open connections when the host is back: reset, stay (until they are used) or silent (even then) [reset]',
  },
  parseOptions(options) {
    const [connections, ...others] = option in options ? choice(options, option, modes) : [];
    if (others.length > 0) throw usageError(`option ${option} takes one of reset, stay and silent`);
    return { connections: connections ?? 'reset' };
  },
  fields: () => ({
    connections: z.enum(modes).optional().describe('what happens to half-open connections'),
  }),
});

export const vanish: typeof nodeFault = {
  ...nodeFault,
  // The host must reappear even if the healing of another fault has restarted its node.
  async heal(cluster) {
    const stillHalfOpen = await cluster.links.connections!.reappear();
    const report = await nodeFault.heal(cluster);
    return { ...report, evidence: { ...(report.evidence as object), stillHalfOpen } };
  },
};
