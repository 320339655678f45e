import { expect, test } from 'vitest';
import { judged } from '../claims/reference.fixture.ts';

const write = (key: string, value: number | null, revision: number) => [
  `0 invoke ${key}:write ${value}`,
  `0 ok ${key}:write ${revision}`,
];
const read = (value: number | null, revision: number) => [
  '1 invoke k:read null',
  `1 ok k:read ${JSON.stringify({ value, revision })}`,
];
const watched = (from: number, ...events: (readonly [number, string, number | null])[]) => [
  `2 invoke watch {"from":${from}}`,
  `2 ok watch ${JSON.stringify(events)}`,
];
const progressed = (from: number, progress: number | null, ...delivered: number[]) => [
  `3 invoke read-progress {"from":${from}}`,
  `3 ok read-progress ${JSON.stringify({ progress, delivered })}`,
];
const unknownWrite = (value: number) => [`4 invoke k:write ${value}`, `4 info k:write ${value}`];

/** A history in which every kind of operation has succeeded. The store is at revision 2. */
const start = [
  ...write('k', 10, 1),
  ...write('k', 20, 2),
  ...read(20, 2),
  ...watched(1, [1, 'k', 10], [2, 'k', 20]),
  ...progressed(1, 2, 1, 2),
];

async function typesAfter(lines: readonly string[]): Promise<string[]> {
  const { verdict, findings } = await judged('revisions', [...start, ...lines]);
  const types = findings.map(({ type }) => type);
  expect(verdict.verdict).toBe(types.length === 0 ? 'valid' : 'invalid');
  return types;
}

test.each<[string, string[]]>([
  ['nothing more', []],
  ['a read after a write of another key', [...write('other', 1, 3), ...read(20, 3)]],
  ['a read of a deleted key', [...write('k', null, 3), ...read(null, 3)]],
  ['a read of a write whose outcome is unknown', [...unknownWrite(30), ...read(30, 3)]],
  [
    'an old revision in a read that overlaps the write',
    ['0 invoke k:write 30', '1 invoke k:read null', '0 ok k:write 3', read(20, 2)[1]!],
  ],
  ['two deletions of one key', [...write('k', null, 3), ...write('k', null, 4)]],
  ['progress to just before the start', progressed(3, 2)],
  ['no notification', progressed(1, null)],
])('allows %s', async (_, lines) => {
  expect(await typesAfter(lines)).toEqual([]);
});

test.each<[string, string[]]>([
  ['stale-read', read(10, 1)],
  ['reused-revision', write('other', 1, 2)],
  ['shared-revision', [...unknownWrite(30), ...write('other', 1, 3), ...watched(3, [3, 'k', 30])]],
  ['renumbered-write', watched(3, [3, 'k', 20])],
  ['wrong-read', read(10, 2)],
  ['wrong-read', read(null, 2)],
  ['wrong-read', [...read(30, 3), ...unknownWrite(30)]],
  ['wrong-read', [...unknownWrite(30), ...watched(4, [4, 'k', 30]), ...read(30, 3)]],
  ['progress-before-event', progressed(1, 2, 1)],
  ['progress-before-start', progressed(4, 2)],
  ['event-before-start', watched(5, [2, 'k', 20])],
])('finds a %s (%#)', async (type, lines) => {
  expect(await typesAfter(lines)).toContain(type);
});

test('says so if no read or no notification was judged', async () => {
  const noRead = await judged('revisions', [...write('k', 10, 1), ...watched(1, [1, 'k', 10])]);
  expect(noRead.verdict).toEqual({ verdict: 'unknown', reason: 'vacuous' });
  const { findings } = await judged('revisions', start.slice(0, -2));
  expect(findings).toMatchObject([{ type: 'no-progress', kind: 'note' }]);
});

test('refuses a read without a revision', async () => {
  const lines = [...start, '1 invoke k:read null', '1 ok k:read 20'];
  await expect(judged('revisions', lines)).rejects.toThrow('{value, revision}');
});
