import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import { scaled } from '../../../test/support/size.ts';
import { versionedEntries, type EntryUpdate } from './versioned-entries.ts';

const owner = nodeId(1);
const entry = (key: string, version: number) => ({ key, version, value: version });
const update = (since: number, ...entries: EntryUpdate['entries']): EntryUpdate => ({
  owner,
  since,
  entries,
});

describe('versioned entries', () => {
  test('take a newer entry, and keep it when an older one comes later', () => {
    const entries = versionedEntries();
    entries.apply(update(0, entry('a', 1), entry('b', 2)));
    entries.apply(update(2, entry('a', 3)));
    entries.apply(update(0, entry('a', 1)));
    expect(entries.entryOf(owner, 'a')).toEqual(entry('a', 3));
    expect(entries.versionOf(owner)).toBe(3);
  });

  test('refuse an update that leaves a gap', () => {
    const entries = versionedEntries();
    entries.apply(update(5, entry('a', 6)));
    expect(entries.versionOf(owner)).toBe(0);
  });

  test('are complete after updates of any size, lost or repeated on their way', async () => {
    const writes = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 1, maxLength: 20 });
    const deliveries = fc.array(
      fc.record({ sizeMax: fc.integer({ min: 1, max: 4 }), isLost: fc.boolean() }),
    );
    await fc.assert(
      fc.property(writes, deliveries, (keys, steps) => {
        const from = versionedEntries();
        const to = versionedEntries();
        keys.forEach((key, place) => from.apply(update(place, entry(key, place + 1))));
        const rest = keys.map(() => ({ sizeMax: 1, isLost: false }));
        for (const { sizeMax, isLost } of [...steps, ...rest]) {
          const sent = from.updateSince(owner, to.versionOf(owner), sizeMax);
          if (!isLost) to.apply(sent);
        }
        for (const key of keys) expect(to.entryOf(owner, key)).toEqual(from.entryOf(owner, key));
      }),
      { numRuns: scaled(1000) },
    );
  });
});
