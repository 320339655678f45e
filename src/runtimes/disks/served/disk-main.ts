/**
 * The entry point of the process that serves one node's disk over FUSE, until the controller exits.
 * It runs in a separate mount namespace, in which the node is started too, so the disk is invisible
 * elsewhere and disappears with the last process that uses it. Arguments: the node's data folder,
 * a seed, and the disk's model.
 */
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import { serveParent } from '../../../core/host/rpc.ts';
import { unmountedStatus } from './mount.ts';
import { ServedDisk } from './served-disk.ts';

const [folder, seed, model] = process.argv.slice(2) as [string, string, DiskModel];
process.chdir(folder);
serveParent(new ServedDisk(folder, seed, model, () => process.exit(unmountedStatus)));
