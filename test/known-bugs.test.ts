/** What `e2e/products.test.ts` excuses. The summaries and log lines are from real runs. */
import { expect, test } from 'vitest';
import type { Finding } from '../src/core/findings/verdict.ts';
import { knownBugs } from './support/products/known-bugs.ts';
import { unexplained } from './support/products/unexplained.ts';

const emptyLog = `[main] ERROR org.apache.zookeeper.server.quorum.QuorumPeer - Unable to load database on disk
java.io.EOFException
	at java.base/java.io.DataInputStream.readInt(DataInputStream.java:386)
	at org.apache.jute.BinaryInputArchive.readInt(BinaryInputArchive.java:96)
	at org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:67)
	at org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.inStreamCreated(FileTxnLog.java:707)`;
const hole =
  '[main] ERROR org.apache.zookeeper.server.DataTree - First digest mismatch on txn: 144115314335547398,29';

const step = 'power-loss:all';
const finding = (type: string, summary: string): Finding => ({
  type,
  kind: 'safety',
  summary: `in step ${step}, ${summary}`,
  entries: [],
  step,
});
const exitOf = (node: string): Finding =>
  finding('unexpected-exit', `node ${node} exited unexpectedly: exit code 1`);
const staleReadAt = (node: string): Finding =>
  finding(
    'not-linearizable',
    `stale read of key 5: client 19 read null, 60 ms after 112 had replaced it (at ${node})`,
  );
const outageAt = (nodes: string): Finding =>
  finding(
    'not-recovered',
    `4 of 12 clients did not recover within 20 s after healing: not-connected at ${nodes} (clients 19, 22, 49, 64)`,
  );

/** `logs` are those of the first cluster. */
const unexplainedWith = (logs: Record<string, string>, ...findings: Finding[]): Finding[] =>
  unexplained(
    findings,
    knownBugs.zookeeper,
    (cluster) => new Map(Object.entries({ n1: '', n2: '', n3: '', ...(cluster === 1 && logs) })),
  );

test('a node that cannot start explains its exit and its clients, and nothing else', () => {
  const others = [exitOf('n1'), outageAt('n2, n3'), staleReadAt('n2')];
  expect(unexplainedWith({ n2: emptyLog }, exitOf('n2'), outageAt('n2'), ...others)).toEqual(
    others,
  );
});

test('two such nodes explain an outage at the third', () => {
  const findings = [exitOf('n1'), exitOf('n2'), outageAt('n1, n2, n3')];
  expect(unexplainedWith({ n1: emptyLog, n2: emptyLog }, ...findings)).toEqual([]);
});

test('the evidence explains nothing on another cluster', () => {
  const later = [
    { ...exitOf('n2'), cluster: 2 },
    { ...outageAt('n2'), cluster: 2 },
  ];
  expect(unexplainedWith({ n2: emptyLog }, exitOf('n2'), ...later)).toEqual(later);
});

test('a stale read is known only at a node that has replayed a log with a hole', () => {
  const findings = [staleReadAt('n2'), staleReadAt('n3')];
  expect(unexplainedWith({ n2: hole }, ...findings)).toEqual([staleReadAt('n3')]);
  expect(unexplainedWith({}, ...findings)).toEqual(findings);
});

test('a bug of one step is not known in another', () => {
  const logs = new Map([
    ['n2', 'Bad file format reading the append only file appendonly.aof.2.incr.aof'],
  ]);
  const findings = [{ ...exitOf('n2'), step: 'disk-full:all' }, exitOf('n2')];
  expect(unexplained(findings, knownBugs.sentinel, () => logs)).toEqual([exitOf('n2')]);
});
