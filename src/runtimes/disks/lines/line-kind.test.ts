import { expect, test } from 'vitest';
import { lineClassifier } from './line-kind.ts';

const slugOfLine = lineClassifier();

test.for([
  ['saved-snapshot', '{"level":"info","ts":"10:43:39","msg":"saved snapshot","index":101}'],
  ['saved-snapshot', '{"fields":{"message":"saved snapshot \\"daily\\" 7'],
  ['saved-snapshot', 'ts=10:43:39 level=INFO msg="Saved a snapshot" by=alice'],
  ['saved-snapshot', 'I1231 10:43:39.303 7 db.cc:12] Saved snapshot 7f3a in 12 ms'],
  ['saved-snapshot', 'I1231 10:43:39.303 7 db.go:12] "Saved snapshot" by="alice"'],
  ['saved-snapshot', '10:43:39,303 [myid:2] - INFO  [Sync Thread:Log@4] - Saved snapshot to /a/b'],
  ['saved-snapshot', '[Peer[myid=2](plain=x)] INFO org.example.Log - Saved snapshot'],
  ['saved-snapshot', '\u001B[32m INFO\u001B[0m db::log: saved snapshot index=4 kind=full'],
  ['saved-snapshot', "INFO:store:saved snapshot b'of alice'"],
  ['saved-snapshot', '10:S 31 Dec 2026 16:52:57.753 * Saved the snapshot dump.rdb'],
  ['redo-starts', '2026-12-31 13:57:10.361 CET [380] alice shop LOG:  redo starts at 0/A1'],
  ['snapshot-started', '[snapshot] Thu Dec 31 10:43:39 UTC 2026 started'],
  ['raft-became-leader-at-term', '10:43:39 I | raft: fedcbaef became leader at term 2'],
  ['replica-sync-flushing-old-data', 'REPLICA sync: Flushing old data'],
  ['state-changed-leading', 'state changed: leading'],
  ['cant-join', "can't join n2:80: connection refused"],
  ['node', 'Node: LStvWetP'],
  ['deleted-key', 'deleted key apple'],
  ['password', 'the password is swordfish'],
  ['statement', '13:57:10 UTC [3] LOG:  statement: select salary from staff'],
])('%s is the kind of %j', ([kind, line]) => {
  expect(slugOfLine(line!)).toBe(kind);
});

test.for([
  '',
  '=====',
  'Error: EIO: i/o error, write',
  '\tat org.example.Log.flush(Log.java:248)',
  '{"key":"apple","value":"red"}',
  '13:57:10 UTC [3] DETAIL:  Failing row contains alice',
])('%j has no kind', (line) => {
  expect(slugOfLine(line)).toBeUndefined();
});

test('the names of nodes are values', () => {
  expect(lineClassifier(new Set(['east', 'west']))('East voted for west')).toBe('voted');
});

test('a kind does not depend on similar lines before it', () => {
  const lines = ['peer 7dead', 'peer dead', '10:43:39 GET done', '10:430:39 GET done'];
  expect(lines.map(lineClassifier())).toEqual(['peer', 'peer-dead', 'done', 'get-done']);
});
