/**
 * kill: SIGKILL to nodes; healing restarts them on their old disks.
 *
 * With `kill.disk=empty` a node comes back without its data, as a replaced machine does. Only one
 * at a time, and only while the cluster is settled: two copies lost at once may be all that a
 * quorum had. A member of a consensus group also forgets its vote, so it may elect a leader that
 * lacks acknowledged data. That is not a bug, so this fault is never drawn by default.
 */
import { usageError } from '../src/core/errors.ts';
import { unusedDisks } from './disk-effect.ts';
import { nodeFaultNemesis } from './node-fault.ts';
import { choice } from './options.ts';

const disks = ['kept', 'empty'] as const;
const targetsOfOne = ['one', 'leader'];

export const kill = nodeFaultNemesis({
  family: 'kill',
  description: 'kills nodes without warning and later restarts them on their old disk',
  needs: ['nodes.kill'],
  leaves: 'dead',
  kinds: {
    options: {
      'kill.disk':
        'kept, or empty: the node comes back without its data, as a replaced machine does; one at a time [kept]',
    },
    choose(options, nodes) {
      const [disk, ...others] = 'kill.disk' in options ? choice(options, 'kill.disk', disks) : [];
      if (others.length > 0) throw usageError('option kill.disk is either kept or empty');
      if (disk !== 'empty') return { fields: {}, options };
      if (nodes.length === 1)
        throw usageError(
          'option kill.disk: an emptied node needs others to copy from',
          '--nodes 3',
        );
      const target = options['kill.target'] ?? targetsOfOne.join();
      if (!target.split(',').every((each) => targetsOfOne.includes(each)))
        throw usageError(
          `option kill.target: kill.disk=empty strikes one node at a time, not ${target}`,
          '--option kill.target=one,leader',
        );
      return { fields: { disk }, options: { ...options, 'kill.target': target } };
    },
    whyNot: async ({ nodes }, start) =>
      isEmptying(start) && !(await nodes.areSettled())
        ? 'the cluster has not settled, so another node may lack data'
        : undefined,
  },
  async apply(cluster, node, start, report) {
    if (!isEmptying(start)) return cluster.nodes.kill(node);
    const hadData = await cluster.nodes.empty(node);
    const unused = `nothing was written to the data folder of ${node}`;
    report(hadData ? { hit: true } : unusedDisks(cluster, unused));
    return { disk: 'emptied' };
  },
  undo: (nodes, node) => nodes.restart(node),
});

const isEmptying = (start: object): boolean => 'disk' in start && start.disk === 'empty';
