/**
 * disk-damage: a bit flips on nodes' disks while they are down, and they are restarted on the
 * damaged data.
 *
 * A node that detects the damage refuses to start, and stays down until healing flips the bit back.
 * So a correct system loses nothing, and any number of nodes may be affected, as in a power
 * failure. Bits that could belong to an interrupted write are never flipped: a correct log
 * truncates such a write, and must not be made to truncate acknowledged data.
 *
 * A truncation and lasting damage are different: the node may run on with less than it had. So they
 * hit the same minority throughout a run, and the others always have a whole copy.
 */
import { z } from 'zod';
import { harnessError, usageError } from '../src/core/errors.ts';
import { fileDamages } from '../src/core/faults/disk-damage.ts';
import { majorityOf } from '../src/core/model/ids.ts';
import type { DamageRequest } from '../src/core/seams/host-faults.ts';
import type { NemesisContext } from '../src/core/seams/nemesis.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { putInOrder, startOnDamage } from './disk-restore.ts';
import { isSound, readFaultyDisk, repairDisk, type FaultyDisk } from './faulty-disk.ts';
import { hostFaultNemesis } from './host-fault.ts';
import { choice } from './options.ts';
import { isReplicated } from './roles.ts';
import { switchField } from './schema/common.ts';

const targetOption = 'disk-damage.target';
const damageOptions = {
  'disk-damage.files': 'a glob of the files to damage, such as wal/*.wal [all, by their size]',
  'disk-damage.mode': 'flip a bit, or truncate a file on a minority [flip]',
  'disk-damage.lasting': 'true: damage on a minority stays while the node runs on it [false]',
};

const damageAnyTarget = hostFaultNemesis<DamageRequest, FaultyDisk>({
  family: 'disk-damage',
  description:
    'flips a bit on the disks of nodes and restarts them on it; a node that refuses to start stays down until the bit is flipped back',
  needs: ['nodes.kill', 'disks.damage'],
  async install(cluster, node, request) {
    const damaged = await disksOf(cluster).damage(node, request);
    await (request.ofKind ? startOnDamage(cluster, node) : cluster.nodes.restart(node));
    if (damaged === undefined) throw harnessError(`the disk of ${node} has nothing to damage`);
    return damaged;
  },
  heal(cluster, node) {
    const { fileKinds } = disksOf(cluster);
    if (fileKinds === undefined) return repairDisk(cluster, node);
    return fileKinds
      .hasCopy(node)
      .then<string | void>((hasCopy) =>
        hasCopy ? putInOrder(cluster, fileKinds, node) : repairDisk(cluster, node),
      );
  },
  read: readFaultyDisk,
  // A reading cannot verify this fault: a node that truncates its log at the flipped bit leaves no
  // damage to read. The evidence is instead what `install` returned, which `struck` holds by node.
  isInstalled: () => true,
  isHealthy: isSound,
  effect: (cluster, { targets, struck: damaged = {} }) =>
    diskEffect(cluster, targets, {
      isMet: (_, node) => node in damaged,
      otherwise: 'no data had been synced long enough ago to be damaged',
    }),

  drawFaults(options) {
    const request = requestIn(options);
    return () => request;
  },
  options: damageOptions,
  fields: () => ({
    files: z.string().optional().describe('a glob of the files to damage'),
    truncates: switchField('truncates a file instead of flipping a bit'),
    lasting: switchField('the damage stays while the node runs on it'),
    ofKind: z
      .strictObject({
        name: z.enum(fileDamages),
        pattern: z.string(),
        prefersNewest: z.boolean(),
        needsSettledData: z.boolean(),
        keys: z.array(z.string()),
      })
      .optional()
      .describe("a sweep's damage to one kind of file, instead of the three above"),
  }),
  // The other nodes must keep a whole copy.
  implied: ({ truncates, lasting, order }) =>
    (truncates === true || lasting === true) && order === undefined ? { target: 'one' } : {},
});

export const diskDamage: typeof damageAnyTarget = {
  ...damageAnyTarget,
  optionNeeds: Object.fromEntries(
    Object.keys(damageOptions).map((name) => [name, 'disks.aim-damage'] as const),
  ),
  generator(context) {
    const { truncates, lasting } = requestIn(context.options);
    if (!(truncates ?? lasting) || targetOption in context.options)
      return damageAnyTarget.generator(context);
    const options = { ...context.options, [targetOption]: drawMinority(context).join() };
    return damageAnyTarget.generator({ ...context, options });
  },
};

function requestIn(options: Readonly<Record<string, string>>): DamageRequest {
  const has = (name: string, value: string, other: string): boolean =>
    name in options && choice(options, name, [other, value]).includes(value);
  const files = options['disk-damage.files'];
  return {
    ...(files !== undefined && { files }),
    ...(has('disk-damage.mode', 'truncate', 'flip') && { truncates: true }),
    ...(has('disk-damage.lasting', 'true', 'false') && { lasting: true }),
  };
}

/** A minority of each replicated role. */
function drawMinority({ nodes, topology, random }: NemesisContext): readonly string[] {
  const groups = topology?.roles.filter((role) => role.faults && isReplicated(role)) ?? [{ nodes }];
  const minority = groups.flatMap((group) =>
    random.fork('minority').shuffle(group.nodes).slice(majorityOf(group.nodes.length)),
  );
  if (minority.length > 0) return minority;
  throw usageError(
    'options of disk-damage: truncated files and lasting damage need an undamaged majority',
    `--nodes 3, or name the nodes in ${targetOption}`,
  );
}
