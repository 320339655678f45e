/**
 * Serves the disk of one node until its controller ends. It runs in a mount namespace of its own,
 * in which the node is started too, so the disk is not seen elsewhere and vanishes with the last
 * process that uses it. Arguments: the node's data folder, and a seed.
 */
import { messageOf } from '../../../core/errors.ts';
import type { DiskAnswer, DiskCall } from './disk-process.ts';
import { ServedDisk } from './served-disk.ts';

const [folder, seed] = process.argv.slice(2) as [string, string];
process.chdir(folder);
const disk = new ServedDisk(folder, seed);

process.on('disconnect', () => process.exit());
process.on('message', ({ id, call, arguments: given }: DiskCall) => {
  const work = disk[call] as (...given: unknown[]) => unknown;
  const answer = (rest: Omit<DiskAnswer, 'id'>) => process.send!({ id, ...rest });
  void (async () => work.apply(disk, [...given]))().then(
    (result) => answer({ result }),
    (error: unknown) => answer({ error: messageOf(error) }),
  );
});
