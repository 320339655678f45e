import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { Blame, type FailedRun } from './blame.ts';
import { Replies, type ReplyKind, replyKindOf } from './replies.ts';

function failed(kinds: ReplyKind[], fields: Partial<Replies> = {}): FailedRun {
  const replies = Object.assign(new Replies(), fields);
  for (const kind of kinds) replies.note('n1' as NodeId, kind, kind);
  const command = { name: 'test', kind: 'serial_driver', words: [] } as const;
  return { command, failure: 'failed with exit status 1', wasKilled: false, replies };
}

function after(...runs: FailedRun[]): Blame {
  const blame = new Blame();
  for (const run of runs) blame.noteDisturbed(run);
  return blame;
}

const cutShort = failed(['served', 'refused'], { mayHaveWritten: true, hasMetFault: true });
const times = (count: number, run: FailedRun): FailedRun[] =>
  Array.from({ length: count }, () => run);

test('a failure is unexplained only if the nodes served every request', () => {
  expect(after().isUnexplained(failed(['served']), false)).toBe(true);
  expect(after().isUnexplained(failed(['served', 'refused']), false)).toBe(false);
  expect(after().isUnexplained(failed(['served', 'unclear']), false)).toBe(false);
});

test('a failure that the fault caused without a refusal is explained until the first pass', () => {
  const blame = after(failed(['served'], { hasMetFault: true }));
  expect(blame.isUnexplained(failed(['served']), false)).toBe(false);
  expect(blame.isUnexplained(failed(['served']), true)).toBe(true);
});

test('a conflict is explained only by a run that was cut short', () => {
  expect(after(cutShort).isUnexplained(failed(['conflict']), false)).toBe(false);
  expect(after(failed(['refused'])).isUnexplained(failed(['conflict']), false)).toBe(true);
});

test.for([
  [[cutShort], ['refused'], 'command-keeps-failing'],
  [[cutShort], ['conflict'], 'command-undecided'],
  [[cutShort], ['unclear'], 'command-undecided'],
  [[], ['served'], 'command-keeps-failing'],
  [[], [], 'command-undecided'],
] satisfies [FailedRun[], ReplyKind[], string][])(
  'a lasting failure is blamed on the system unless a leftover may explain it: %#',
  ([earlier, kinds, type]) => {
    expect(after(...earlier).ofLasting(times(3, failed(kinds))).type).toBe(type);
  },
);

test('failures at times are a violation only after enough passes without a fault', () => {
  const relapses = times(30, failed(['served']));
  expect(after().ofRecurring(relapses, 60, 8).type).toBe('command-fails-at-times');
  expect(after().ofRecurring(relapses, 60, 2).type).toBe('command-undecided');
});

test.for([
  ['http', '404', 'served'],
  ['http', '503 loading', 'refused'],
  ['http', '400 not the leader', 'unclear'],
  ['postgresql', '42P07: relation "fixture" already exists', 'conflict'],
  ['postgresql', '57P01: terminating connection due to administrator command', 'refused'],
  ['mysql', "1050: Table 'fixture' already exists", 'conflict'],
  ['redis', 'BUSYGROUP Consumer Group name already exists', 'conflict'],
  ['redis', 'LOADING Redis is loading the dataset in memory', 'refused'],
] as const)('in %s, the error "%s" counts as %s', ([protocol, text, kind]) => {
  expect(replyKindOf(protocol, { text, isError: true })).toBe(kind);
});
