/**
 * kill: SIGKILL to nodes; healing restarts them on their old disks.
 *
 * With `kill.disk=empty` a node comes back without its data, as a replaced machine does. This hits
 * one node at a time, and only while the cluster is settled, because two lost copies may be all
 * that a quorum had. A member of a consensus group also forgets its vote, so it may elect a leader
 * that lacks acknowledged data. That is not a bug, so this fault is never drawn by default.
 */
import { z } from 'zod';
import { usageError } from '../src/core/errors.ts';
import { unusedDisks } from './disk-effect.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { killDuringRecovery } from './kill-again.ts';
import { targetsToEmpty } from './kill-targets.ts';
import { nodeFaultNemesis } from './node-fault.ts';
import { choice, type Options } from './options.ts';
import { noteRestartDelay, restartAfterDelay } from './restart-delay.ts';
import { switchField } from './schema/common.ts';

export interface KillFields {
  readonly disk?: (typeof disks)[number];
  readonly again?: boolean;
  readonly restartDelayMs?: number;
}

const disks = ['kept', 'empty'] as const;

const killNodes = nodeFaultNemesis<KillFields>({
  family: 'kill',
  description: 'kills nodes with SIGKILL, and later restarts them with their data',
  needs: ['nodes.kill'],
  stateAfter: 'dead',

  async apply(cluster, node, { disk, again, restartDelayMs }, report) {
    noteRestartDelay(cluster.clock, node, restartDelayMs);
    if (again === true) {
      await cluster.nodes.kill(node);
      return killDuringRecovery(cluster, node);
    }
    if (disk !== 'empty') return cluster.nodes.kill(node);
    const hadData = await cluster.nodes.empty(node);
    const unused = `nothing was written to the data folder of ${node}`;
    report(hadData ? { hit: true } : unusedDisks(cluster, unused));
    return { disk: 'emptied' };
  },
  undo: restartAfterDelay,
  reasonToSkip: async ({ nodes }, { disk }) =>
    disk === 'empty' && !(await nodes.areSettled())
      ? 'the cluster has not settled, so another node may lack data'
      : undefined,

  options: {
    'kill.disk':
      'kept, or empty: the node comes back without its data, as a replaced machine does; one at a time [kept]',
    'kill.again': 'true: kills the nodes again while they recover [false]',
  },
  parseOptions,
  narrowTargets: ({ disk }, context) => (disk === 'empty' ? targetsToEmpty(context) : undefined),

  fields: () => ({
    disk: z.enum(disks).optional().describe('`empty`: the node returns without its data'),
    again: switchField('kills the nodes again while they recover'),
    restartDelayMs: z.number().min(0).optional().describe('delays their restart at healing'),
  }),
  implied: ({ disk }, drawn) =>
    disk === 'empty' ? { target: 'one', ...('again' in drawn && { again: false }) } : {},
});

// With `kill.again`, a start takes more than a second.
export const kill = healingAfterApply(killNodes);

function parseOptions(options: Options): KillFields {
  const [disk, ...others] = 'kill.disk' in options ? choice(options, 'kill.disk', disks) : [];
  if (others.length > 0) throw usageError('option kill.disk is either kept or empty');
  const [again] = 'kill.again' in options ? choice(options, 'kill.again', ['true', 'false']) : [];
  if (disk !== 'empty') return again === 'true' ? { again: true } : {};
  if (again === 'true')
    throw usageError('options kill.again and kill.disk=empty are mutually exclusive');
  return { disk };
}
