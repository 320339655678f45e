/**
 * A node's further volumes are folders of its one served disk, as Docker's volumes are folders of
 * one file system. So they get every fault of that disk, and keep their order with its data folder.
 */
import { posix } from 'node:path';

/** In the root of the disk. Listings leave it out, since a server may need an empty data folder. */
export const volumesFolder = '.volumes';

/** The path on the disk of the volume that the node sees at `target`. */
export const volumePathOf = (target: string): string =>
  posix.join(volumesFolder, volumeNameOf(target));

export const volumeNameOf = (target: string): string => target.split('/').filter(Boolean).join('-');
