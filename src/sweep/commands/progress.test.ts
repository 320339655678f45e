import { expect, test } from 'vitest';
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import { Tap } from '../../wire/taps/tap.ts';
import { Progress, type Round } from './progress.ts';
import { Replies } from './replies.ts';
import { WriteTally } from './requests.ts';
import type { CommandResult } from './runner.ts';

const [ok, refusal] = ['+OK', '-READONLY no'];

/** Each exchange is a node, a command of Redis and its reply. */
function tallyOf(...exchanges: [string, string, string][]): WriteTally {
  const tally = new WriteTally();
  for (const [name, request, reply] of exchanges) {
    const node = name as NodeId;
    const tap = new Tap({
      link: { from: clientsHost, to: node },
      connection: 1,
      policies: [],
      nowNs: () => 0,
      reset: () => {},
      ended: (open, result) => tally.note(node, open, result),
    });
    const words = request.split(' ').map((word) => `$${word.length}\r\n${word}\r\n`);
    tap.deliver(tap.fromSender(Buffer.from(`*${words.length}\r\n${words.join('')}`)));
    tap.fromReceiver(Buffer.from(`${reply}\r\n`));
  }
  return tally;
}

const round = (fields: Partial<Round>): Round => ({
  results: [],
  writes: new WriteTally(),
  replies: new Replies(),
  diskWrites: 0,
  seconds: 1,
  ...fields,
});
const writing = (...exchanges: [string, string, string][]): Round =>
  round({ writes: tallyOf(...exchanges) });
const running = (fields: Partial<CommandResult>): Round =>
  round({ results: [{ reports: [], showsProgress: false, ...fields } as CommandResult] });

function lackAfter(calm: Round, healed: Round, idleWritesPerSecond = 0): string | undefined {
  const progress = new Progress([calm, calm], idleWritesPerSecond);
  expect(progress.isProof).toBe(true);
  return progress.whatLacks(healed, progress.signsIn(healed));
}

const set = writing(['n1', 'SET k 1', ok]);

test('accepted writes are progress', () => {
  expect(lackAfter(set, set)).toBeUndefined();
});

test('reads, refused writes and exit statuses prove nothing', () => {
  const rounds = [writing(['n1', 'GET k', ok]), writing(['n1', 'SET k 1', refusal]), running({})];
  expect(rounds.map((each) => new Progress([each], 0).isProof)).toEqual([false, false, false]);
});

test('a kind of write that is always refused is quoted, although another is accepted', () => {
  const calm = writing(['n1', 'SET k 1', ok], ['n1', 'SADD s 1', ':1']);
  const healed = writing(['n1', 'SET k 1', ok], ['n1', 'SADD s 1', refusal]);
  expect(lackAfter(calm, healed)).toBe('every SADD was refused: READONLY no');
});

test('one of several writable nodes must not refuse every write, but a former primary may', () => {
  const healed = writing(['n1', 'SET k 1', refusal], ['n2', 'SET k 1', ok]);
  const both = writing(['n1', 'SET k 1', ok], ['n2', 'SET k 1', ok]);
  expect(lackAfter(both, healed)).toMatch(/^every SET at n1 was refused/);
  expect(lackAfter(set, healed)).toBeUndefined();
});

test('writes to disk count only well above the idle rate', () => {
  const calm = round({ diskWrites: 100 });
  expect(lackAfter(calm, round({ diskWrites: 40 }), 10)).toBeUndefined();
  expect(lackAfter(calm, round({ diskWrites: 20 }), 10)).toMatch(/wrote to their disks/);
});

test('the pattern of progress must match again', () => {
  const calm = running({ showsProgress: true });
  expect(lackAfter(calm, calm)).toBeUndefined();
  expect(lackAfter(calm, running({}))).toMatch(/matched the pattern/);
});

test('a goal must be met again, but is no proof by itself', () => {
  const goal = { kind: 'sometimes', message: 'a put', condition: true, isGoal: true } as const;
  const met = running({ reports: [{ ...goal, node: 'driver' }] });
  expect(new Progress([met], 0).isProof).toBe(false);
  expect(lackAfter({ ...met, writes: set.writes }, set)).toMatch(/"a put" was met/);
});
