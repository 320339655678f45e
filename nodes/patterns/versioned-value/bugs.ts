/** Wrong on purpose: versions that are discarded while they are still needed. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { versioning, type Versioning } from './versioned-value.ts';

export const versionedValueBugs = {
  'overwrite-in-place': {
    mistake: 'keeps only the newest version, and serves reads of any time with it',
    shows: { under: ['partition', 'kill'], as: ['snapshots'] },
    part: { add: (_, version) => [version], at: (versions) => versions.at(-1) },
  },
  'collect-too-early': {
    mistake: 'discards all versions before the low-water mark, even the one that is read at it',
    shows: { under: ['partition', 'kill'], as: ['snapshots'] },
    part: {
      ...versioning,
      add: (versions, version, mark) => [...versions, version].filter(({ time }) => time >= mark),
    },
  },
} satisfies PlantedBugs<Versioning>;
