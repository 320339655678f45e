import { describe, expect, test } from 'vitest';
import { versionedValueBugs } from './bugs.ts';
import { versioning, type Versioning, type TimedVersions } from './versioned-value.ts';

/**
 * Versions of these times, with their time as the value; `mark` is the low-water mark of the last.
 */
const versionsOf = (part: Versioning, times: readonly number[], mark = 0): TimedVersions<number> =>
  times.reduce<TimedVersions<number>>(
    (versions, time, place) =>
      part.add(versions, { time, value: time }, place === times.length - 1 ? mark : 0),
    [],
  );

const read = (
  part: Versioning,
  versions: TimedVersions<number>,
  time: number,
): number | undefined => part.at(versions, time)?.value;

describe('versioned value', () => {
  test('is at each time what was written last before', () => {
    const versions = versionsOf(versioning, [3, 8, 9]);
    const values = [2, 3, 7, 8, 9, 100].map((time) => read(versioning, versions, time));
    expect(values).toEqual([undefined, 3, 3, 8, 9, 9]);
  });

  test('keeps what is read at the low-water mark, and nothing older', () => {
    const versions = versionsOf(versioning, [1, 3, 8], 5);
    expect(versions.map(({ time }) => time)).toEqual([3, 8]);
    expect(versionsOf(versioning, [1, 3, 8], 3)).toHaveLength(2);
    expect(versionsOf(versioning, [1, 3, 8], 9)).toHaveLength(1);
  });
});

describe('planted bugs', () => {
  test('overwrite-in-place returns the newest value for any time', () => {
    const { part } = versionedValueBugs['overwrite-in-place'];
    expect(read(part, versionsOf(part, [3, 8]), 5)).toBe(8);
  });

  test('collect-too-early finds nothing at the low-water mark', () => {
    const { part } = versionedValueBugs['collect-too-early'];
    expect(read(part, versionsOf(part, [3, 8], 5), 5)).toBeUndefined();
  });
});
