import { expect, test } from 'vitest';
import { seededRandom } from '../random.ts';
import { filePatternOf, matchesFilePattern } from './file-pattern.ts';

test.each([
  ['member/wal/0000000000000000-00000000000003ab.wal', 'member/wal/*.wal'],
  ['member/snap/db.tmp.381245', 'member/snap/db.tmp.*'],
  ['base/16384/1259', 'base/*/*'],
  ['pg_xact/000A', 'pg_xact/*'],
  ['my log, part 2', 'my*log*part*'],
  ['$SYS/_js_/S-R3F-yrzKKRBu/msgs/1.blk', '*SYS/_js_/S-R*F-*/msgs/*.blk'],
  ['parts/3f2b8c1e-abcd-4e7a-beef-0c9d8e7f6a5b.part', 'parts/*.part'],
  ['01ARZ3NDEKTSV4RRFFQ69G5FAV/chunks/', '*/chunks/'],
  ['indices/kX-9aQwZ_T3uYb0RmNc2Lg/', 'indices/*/'],
  ['state.Xk3bQz', 'state.*'],
  ['tmpa_kqwert', 'tmp*'],
  ['version-2/currentEpoch.tmp', 'version-*/currentEpoch.tmp'],
  ['db.sqlite3-journal', 'db.sqlite*-journal'],
  ['WiredTigerLog.0000000001', 'WiredTigerLog.*'],
])('the pattern of %s is %s', (path, pattern) => {
  expect(filePatternOf(path)).toBe(pattern);
  expect(filePatternOf(pattern)).toBe(pattern);
  expect(matchesFilePattern(path, pattern)).toBe(true);
});

test.each(['rocksdb/CURRENT', 'WiredTigerHS.wt', 'checkpoint.tmp', 'snapshot.tmp', '/'])(
  'keeps the words of %s',
  (path) => expect(filePatternOf(path)).toBe(path),
);

const base36 = 'abcdefghijklmnopqrstuvwxyz0123456789';
const base62 = `${base36}ABCDEFGHIJKLMNOPQRSTUVWXYZ`;

test.each([
  ['state.*', 6, base62],
  ['job-*/log', 8, base62],
  ['state.*.tmp', 11, base36],
])('names nearly all random files %s', (pattern, length, alphabet) => {
  const random = seededRandom('names');
  const draw = (): string => Array.from({ length }, () => random.pick(alphabet.split(''))).join('');
  const patterns = Array.from({ length: 1000 }, () => filePatternOf(pattern.replace('*', draw())));
  expect(patterns.filter((each) => each === pattern).length).toBeGreaterThan(950);
});

test.each([
  ['S-R3F-yr2KKRBu/tav.idx', 'S-R*F-yr*KKRBu/tav.idx', true],
  ['version-2/log.100000001', 'version-2/log.*', true],
  ['version-3/log.100000001', 'version-2/log.*', false],
  ['state.BadCow', 'state.*', true],
  ['state.backup', 'state.*', false],
  ['Manifest', '*', false],
  ['wal/1.log', '*.log', false],
])('whether %s matches %s: %s', (path, pattern, matches) => {
  expect(matchesFilePattern(path, pattern)).toBe(matches);
});
