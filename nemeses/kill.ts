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
import { noteRestartDelay, restartAfterDelay } from './restart-delay.ts';
import { nodeFaultNemesis } from './node-fault.ts';
import { choice } from './options.ts';
import { isReplicated } from './roles.ts';
import { nodeAimFields, switchField } from './schema/common.ts';
import { faultRoles, type ClusterLayout, requireScope } from './scopes.ts';
import { targetNames } from './targets.ts';

const disks = ['kept', 'empty'] as const;
const booleans = ['true', 'false'];
const singleNodeTargets = ['one', 'leader'];

const killNodes = nodeFaultNemesis({
  family: 'kill',
  description: 'kills nodes without warning and later restarts them on their old disk',
  needs: ['nodes.kill'],
  schema: {
    variants: (names) => [
      {
        ...nodeAimFields(names),
        disk: z.enum(disks).optional().describe('`empty`: the node returns without its data'),
        again: switchField('kills the nodes again while they recover'),
        restartDelayMs: z.number().min(0).optional().describe('delays their restart at healing'),
      },
    ],
    implied(given, drawn) {
      if (!isEmptying(given)) return {};
      // Two lost copies may be all that a quorum had.
      return { target: 'one', ...('again' in drawn && { again: false }) };
    },
  },
  stateAfter: 'dead',
  variants: {
    options: {
      'kill.disk':
        'kept, or empty: the node comes back without its data, as a replaced machine does; one at a time [kept]',
      'kill.again': 'true: kills the nodes again while they recover [false]',
    },
    // `fields` become part of each `start` operation's value, which `isEmptying` reads.
    choose(options, layout) {
      const [disk, ...others] = 'kill.disk' in options ? choice(options, 'kill.disk', disks) : [];
      if (others.length > 0) throw usageError('option kill.disk is either kept or empty');
      const [again] = 'kill.again' in options ? choice(options, 'kill.again', booleans) : [];
      if (disk !== 'empty') return { fields: again === 'true' ? { again: true } : {}, options };
      if (again === 'true')
        throw usageError('options kill.again and kill.disk=empty exclude each other');
      const words = options['kill.target']?.split(',') ?? singleNodeTargets;
      const target = words.flatMap((word) => expandToSingleNodes(word, layout)).join();
      return { fields: { disk }, options: { ...options, 'kill.target': target } };
    },
    reasonToSkip: async ({ nodes }, start) =>
      isEmptying(start) && !(await nodes.areSettled())
        ? 'the cluster has not settled, so another node may lack data'
        : undefined,
  },
  async apply(cluster, node, start, report) {
    noteRestartDelay(cluster.clock, node, start);
    if ('again' in start && start.again === true) {
      await cluster.nodes.kill(node);
      return killDuringRecovery(cluster, node);
    }
    if (!isEmptying(start)) return cluster.nodes.kill(node);
    const hadData = await cluster.nodes.empty(node);
    const unused = `nothing was written to the data folder of ${node}`;
    report(hadData ? { hit: true } : unusedDisks(cluster, unused));
    return { disk: 'emptied' };
  },
  undo: restartAfterDelay,
});

// With `kill.again`, a start takes more than a second.
export const kill = healingAfterApply(killNodes);

/**
 * Expands one item of `kill.target` into targets that select a single node, for `kill.disk=empty`.
 * The item is a node, a role, a keyword such as `leader`, or `ROLE:KEYWORD`.
 *
 * A role without replicas loses its data for good, so it is emptied only if the user names it, as
 * one may for a cache. `layout.topology` is absent in a system without roles.
 */
function expandToSingleNodes(word: string, layout: ClusterLayout): readonly string[] {
  if (word.includes(':')) {
    requireSingleNode(word.split(':')[1]!, word);
    return [word];
  }
  if (targetNames.some((keyword) => keyword === word)) return expandKeyword(word, layout);
  const { role, isNode } = requireScope('kill.target', word, layout, singleNodeTargets);
  if (isNode) return [word];
  return (isReplicated(role!) ? singleNodeTargets : ['one']).map((each) => `${word}:${each}`);
}

/** A keyword without a role applies to each replicated role. */
function expandKeyword(keyword: string, layout: ClusterLayout): readonly string[] {
  const replicated = faultRoles(layout).filter(isReplicated);
  const lacksReplicas = layout.topology ? replicated.length === 0 : layout.nodes.length === 1;
  if (lacksReplicas)
    throw usageError(
      'option kill.disk: an emptied node needs others to copy from',
      layout.topology ? 'name a role that may lose its data in kill.target' : '--nodes 3',
    );
  requireSingleNode(keyword, keyword);
  return layout.topology ? replicated.map((role) => `${role.name}:${keyword}`) : [keyword];
}

/** `word` is the item of `kill.target` that has the keyword. */
function requireSingleNode(keyword: string, word: string): void {
  if (singleNodeTargets.includes(keyword)) return;
  throw usageError(
    `option kill.target: kill.disk=empty targets one node at a time, not ${word}`,
    '--option kill.target=one,leader',
  );
}

const isEmptying = (start: object): boolean => 'disk' in start && start.disk === 'empty';
