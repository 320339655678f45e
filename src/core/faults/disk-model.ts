/** The option that decides what a power loss may do to a disk. */
import { usageError } from '../errors.ts';
import { nearestHint } from '../text/nearest.ts';

const diskModels = ['linux', 'posix', 'ordered'] as const;
export type DiskModel = (typeof diskModels)[number];

export const diskModelOption = {
  'disk.model':
    'linux: a power loss leaves what ext4 or XFS can; posix: also what only POSIX allows; ordered: only a prefix of the writes to each file [linux]',
};

/** Throws if the option is invalid. */
export function diskModelOf(options: Readonly<Record<string, string>>): DiskModel {
  const name = options['disk.model'] ?? 'linux';
  const model = diskModels.find((each) => each === name);
  if (model !== undefined) return model;
  throw usageError(`option disk.model: ${name} is not known`, nearestHint(name, diskModels));
}
