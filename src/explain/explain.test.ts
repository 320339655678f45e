import { describe, expect, test } from 'vitest';
import { explanationsOf, topics, unknownName } from './explain.ts';
import { withoutLinks } from './explanation.ts';

const kindsOf = (name: string): string[] => explanationsOf(name).map(({ kind }) => kind);

/** All that is said about a name, on one line. */
const textOf = (name: string): string =>
  explanationsOf(name)
    .flatMap(({ what, facts }) => [what].concat(facts.map((fact) => fact.join(': '))))
    .map(withoutLinks)
    .join('; ')
    .replaceAll('`', '');

describe('a step', () => {
  test.each([
    ['kill:leader', /SIGKILL.*target: the node that status names.*--only kill:leader/],
    ['kill:db:majority', /role: db; target: more than half/],
    ['kill:api', /^All instances of api get SIGKILL/],
    ['kill:reader', /^All instances of reader/],
    ['lost-reply:api:db', /^db executes the requests of api/],
    ['lost-reply:clients:api', /^api executes the requests of clients/],
    ['lost-reply:peers', /target: the links between the nodes/],
    ['partition:one', /target: one node is cut from all others/],
    ['partition:db:all-from-etcd', /role: db; target: all nodes of the role are cut from etcd/],
    ['cut-holder:jobs', /lock jobs is cut from all nodes/],
    ['cut-holder:jobs:db', /lock jobs is cut from db alone/],
    ['crash-after:promises-are-kept', /of the rule promises-are-kept/],
    ['flipped-bit:all', /^All nodes restart with a flipped bit/],
    ['flipped-bit:wal/*.wal', /^One node restarts with that damage to wal\/\*\.wal/],
    ['flush+kill', /one-shot action flush;/],
    ['crash-images:catch-up:follower', /each point that catch-up:follower leads to/],
    ['voter-restart:leader', /finds: the vote .*family: votes; may inject: partition/],
    [
      'before-sync:wal/*.wal',
      /just before a sync of wal\/\*\.wal.*--only 'before-sync:wal\/\*\.wal'/,
    ],
    ['after-line:saved-snapshot', /just after the log line saved-snapshot/],
    ['start+fail-read:log', /fails a read of log.*All nodes are killed and start again/],
    ['first-start+before-write:identity', /starts on an empty folder/],
    ['compact+after-unlink:*.sst@only-lost:*.log', /custom fault.*Only the data of the matching/],
    ['before-sync:log@torn+start+after-truncate:log', /truncation of log.*recover from the crash/],
  ])('%s is explained with its own target', (id, expected) => {
    expect(explanationsOf(id)).toHaveLength(1);
    expect(textOf(id)).toMatch(expected);
  });

  test('without a target has each of its meanings, and no command that would be refused', () => {
    expect(kindsOf('kill')).toEqual(['step', 'step', 'nemesis']);
    expect(textOf('kill')).not.toContain('--only kill');
  });
});

test.each([
  [
    'lost-update',
    ['finding of transactions', 'finding of a race in dsp explore', 'finding of registers'],
  ],
  ['lost write', ['finding of registers', 'finding of a race in dsp explore']],
  ['read skew', ['finding of transactions']],
  ['g1c', ['finding of transactions']],
  ['duplicate-row', ['finding of snapshots and scans']],
  ["durability: 'power-loss' (assumed)", ['promise']],
  ['failover: { seconds: 30 }', ['promise']],
  ['failover', ['promise', 'gap in a sweep', 'nemesis']],
  ['failover:db', ['gap in a sweep']],
  ['unknown (vacuous)', ['reason for the verdict unknown']],
  ['invalid (safety):', ['verdict']],
  ['skipped', ['outcome of a step']],
  ['not judged', ['outcome of a check or invariant']],
  ['longer-log:leader,', ['step']],
  ['one-holder (in part)', ['invariant']],
  ['a real reboot', ['gap in a sweep']],
  ['the calls watch, append', ['gap in a sweep']],
  ['snapshots', ['checker', 'gap in a sweep', 'workload']],
  ['4,290 of 4,315 crash states (99 %)', ['gap in a sweep']],
  ['not-linearizable lost write', ['finding of registers']],
  ['lease/one-holder', ['invariant']],
  ['never-decreases', ['rule']],
  ['quorum/half-is-enough', ['planted bug']],
])('%s is found as a result prints it', (name, kinds) => {
  expect(kindsOf(name)).toEqual(kinds);
});

test('a fault that a system survives is the promise of that name', () => {
  expect(textOf("survives: ['hung-disk']")).toMatch(/^Writes resume/);
});

test.each([
  ['lost-wirte', 'lost-write'],
  ['kil:leader', 'kill:leader'],
  ['kill:laeder', 'kill:leader'],
  ['kill:db:folower', 'kill:db:follower'],
  ['partition:halfs', 'partition:halves'],
  ['lost-replay:api:db', 'lost-reply:api:db'],
  ['durabilty', 'durability'],
])('%s is refused, with the suggestion %s', (name, meant) => {
  expect(explanationsOf(name)).toEqual([]);
  expect(unknownName(name)).toMatchObject({ code: 'usage', hint: expect.stringContaining(meant) });
});

test.each([
  'constructor',
  '__proto__',
  ':',
  'kill::one',
  'quorum/one-holder',
  'before-sync:log@tron',
  'x+y',
])('%s means nothing', (name) => {
  expect(explanationsOf(name)).toEqual([]);
});

test('every listed name is explained by its topic, in whole phrases', () => {
  const broken = topics.flatMap((topic) =>
    topic.names.filter(
      (name) =>
        topic.explain(name).length === 0 || /undefined(?! behaviour)|\]\(|\.\./.test(textOf(name)),
    ),
  );
  expect(broken).toEqual([]);
});
