import { expect, test } from 'vitest';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { checkHistory } from '../check-history.ts';
import { loopsFrom } from './checker.ts';
import { crash, election, event, every, fault, runOf, type Timed } from './history.fixture.ts';

async function judge(entries: readonly Timed[], options = {}): Promise<string> {
  const { verdict, findings } = await checkHistory(loopsFrom(options), runOf(entries));
  return [describeVerdict(verdict), ...findings.map(({ type }) => type)].join(' ');
}

const kill = fault('kill', 4, 5);
const snapshot = event('snapshot-installed');

test('a node that crashes every ten seconds is in a loop, also in a run without faults', async () => {
  const crashes = every(10, [10, 110], crash());
  expect(await judge([...kill, ...crashes])).toBe('invalid (liveness) restart-loop');
  expect(await judge(crashes)).toBe('invalid (liveness) restart-loop');
});

test('a later fault that ends a loop does not undo it', async () => {
  const entries = [...every(10, [10, 110], crash()), ...fault('kill', 115, 116)];
  expect(await judge(entries)).toBe('invalid (liveness) restart-loop');
});

test('crashes that stop within the bound are covered, however many faults they follow', async () => {
  const bursts = [0, 30, 60, 90, 120].flatMap((at) =>
    fault('kill', at + 4, at + 5).concat(every(1, [at + 6, at + 12], crash())),
  );
  expect(await judge(bursts)).toBe('valid');
  expect(await judge(bursts, { boundSeconds: 5 })).toBe('invalid (liveness) restart-loop');
});

test('a crash that needs no fault adds up over the run', async () => {
  const pauses = [4, 8, 12, 16].flatMap((at) => fault('pause', at, at + 2));
  expect(await judge([...pauses, ...every(4, [3, 20], crash())])).toBe(
    'invalid (liveness) restart-loop',
  );
  expect(await judge([...pauses, ...every(4, [7, 30], crash())])).toBe('valid');
});

test('a periodic worker is in no loop', async () => {
  expect(await judge(every(1, [1, 200], crash('exit code 0')))).toBe('valid');
});

test('a fault explains crashes until it has healed', async () => {
  expect(await judge([...fault('partition', 4, 200), ...every(5, [5, 200], crash())])).toBe(
    'valid',
  );
});

test('slow elections that leave the cluster without a leader are a loop', async () => {
  const elections = every(20, [10, 200], election(true));
  expect(await judge([...kill, ...elections])).toBe('invalid (liveness) election-loop');
});

test('the spurious elections of a busy host are no loop', async () => {
  const seconds = [20, 22, 23, 50, 100, 101, 103, 104, 170, 171, 190, 300, 301];
  const elections = seconds.map((at): Timed => [at, election(true)]);
  expect(await judge([...kill, ...elections])).toBe('valid');
});

test.each([election(true), snapshot, event('compaction')])(
  '$f may repeat as it did before the first fault, but not much faster',
  async (mark) => {
    const before = [...every(2, [1, 4], mark), ...kill];
    expect(await judge([...before, ...every(1, [6, 200], mark)])).toBe('valid');
    expect(await judge([...before, ...every(0.2, [6, 200], mark)])).toMatch(/-loop|repeating/);
  },
);

test('slow handovers may be by design, unless the leader has once stayed for long', async () => {
  const handovers = every(10, [60, 200], election(false));
  expect(await judge([...fault('kill', 4, 55), ...handovers])).toBe('valid repeating-event');
  expect(await judge([...kill, ...handovers])).toBe('invalid (liveness) election-loop');
});

test('slow snapshots are a loop at one replica, and may be by design at all', async () => {
  const atOne = [...kill, ...every(10, [10, 200], snapshot)];
  const atOther = every(10, [11, 200], event('snapshot-installed', 'n3'));
  expect(await judge(atOne)).toBe('invalid (liveness) snapshot-loop');
  expect(await judge([...atOne, ...atOther])).toBe('valid repeating-event repeating-event');
  expect(await judge(atOne, { catchUp: false })).toBe('valid repeating-event');
});
