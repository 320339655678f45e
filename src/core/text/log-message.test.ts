import { expect, test } from 'vitest';
import { messageTitle } from './log-message.ts';

// Users keep these titles in files, so each one is spelled out.
test.each([
  ['panic: index _ out of range', 'panic: index 0x1f out of range', 'panic: index 7 out of range'],
  [
    'cannot open dump.rdb',
    '1706:M 25 Dec 2026 20:02:08.439 # cannot open /tmp/a/n1/dump.rdb',
    '99:S 1 Jan 2027 01:00:00.001 # cannot open /home/ci/work/dump.rdb',
  ],
  [
    'PANIC: no space',
    '2026-12-25 20:02:49.512 UTC [18088] PANIC:  no space',
    '2027-07-01 01:02:03.004 CEST [7] PANIC:  no space',
    '2027-07-01T01:02:03+02:00 PANIC: no space',
    '[Fri Dec 25 20:02:49 2026] PANIC: no space',
  ],
  ['lost peers [_]', 'lost peers [n1]', 'lost peers [n2, n3]', 'lost peers [10.0.0.1:2380]'],
  ['no file in _', 'no file in /tmp/run-AbCdEf', 'no file in /tmp/run-x1Y2z3'],
  ['member _ is gone', 'member deadbeefcafe is gone', 'member #8e9e05c5 is gone'],
  ['TypeError: in a.js', 'Uncaught TypeError: in file:///srv/a.js', 'TypeError: in /opt/b/a.js'],
  [
    'cannot commit: disk gone',
    '{"level":"fatal","pid":1,"hostname":"alpha","msg":"cannot commit","error":"disk gone"}',
    '{"hostname":"beta","msg":"cannot commit","err":{"message":"disk gone","stack":"at f"}}',
  ],
])('"%s" is the title in every run', (title, ...lines) => {
  expect(lines.map(messageTitle)).toEqual(lines.map(() => title));
});

test.each([
  ['panic: failed; no disk', 'panic: failed; no quorum'],
  ['org.h2.LockException', 'org.h2.SyntaxException'],
  ['Base64Error', 'Utf8Error'],
  ['cannot open /data/wal.log', 'cannot open /data/index.db'],
  [`${'2026-12-25 '.repeat(12)}fatal: no disk`, `${'2026-12-25 '.repeat(12)}fatal: no quorum`],
  ['{"level":"fatal","why":"no disk"}', '{"level":"fatal","why":"no quorum"}'],
])('"%s" and "%s" have different titles', (one, other) => {
  expect(messageTitle(one)).not.toBe(messageTitle(other));
});
