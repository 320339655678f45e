/** Retries keys on scripted nodes in virtual time, and judges the history that results. */
import { expect, test } from 'vitest';
import { KeyOutcomes } from '../../../checkers/availability/key-outcomes.ts';
import { stuckKeysIn } from '../../../checkers/availability/stuck-keys.ts';
import { describeVerdict } from '../../core/findings/verdict.ts';
import { inOrder, once } from '../../core/generator/operations.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { keysRetried } from '../../core/model/key-retries.ts';
import { type Completion, fail, info, ok } from '../../core/seams/client.ts';
import { nsPerSecond } from '../../core/time.ts';
import { afterMs, type World, world } from '../interpreter/world.fixture.ts';
import { type RetryContext, retryKeys } from './key-retries.ts';

type Store = (request: { key: number; node: number; seconds: number }) => Completion;

const nodes = 3;
const served = ok(1);

/** Key 0 has been read at the end. The keys from 1 on have not, and are retried. */
async function retry(store: Store, { keys = 2, threads = 2, refusalsMayLast = false } = {}) {
  const outcomes = new KeyOutcomes();
  const entries: Entry[] = [];
  let pinnedOffset: number | undefined;
  const { clock, interpreter }: World = world({
    clientThreads: threads,
    record(entry) {
      outcomes.note(entry);
      entries.push(entry);
    },
    async respond({ operation, process }) {
      if (pinnedOffset === undefined) return served;
      const node = ((process % threads) + pinnedOffset) % nodes;
      const result = store({
        key: Number(operation.key),
        node,
        seconds: clock.now() / nsPerSecond,
      });
      return afterMs(clock, result.type === 'info' ? 900 : 2, result);
    },
  });
  const { signal } = new AbortController();
  const unread = Array.from({ length: keys }, (_, index) => index + 1);
  const writes = inOrder([0, ...unread].map((key) => ({ f: 'write', key, value: 1 })));
  await clock.until(interpreter.interpret(writes, signal));
  interpreter.markPhase('recover', { refusalsMayLast });
  interpreter.markPhase('final-reads');
  await clock.until(interpreter.interpret(read(0), signal));
  const context: RetryContext = {
    nodes,
    threads,
    outcomes,
    clock,
    boundSeconds: 10,
    signal,
    noteRound: (round) => interpreter.note(keysRetried, round),
    run(generator, offset) {
      pinnedOffset = offset;
      return interpreter.interpret(generator, signal);
    },
  };
  await clock.until(retryKeys(context, 'read', unread, read));
  const marks = entries.filter(({ process }) => !isClient(process));
  const { verdict, findings } = stuckKeysIn(marks, { entries });
  return { verdict: describeVerdict(verdict), findings, seconds: clock.now() / nsPerSecond };
}

const read = (key: number | string) => once({ f: 'read', key, value: null });

const leaderOnly =
  (store: Store): Store =>
  (request) =>
    request.node === 1 ? store(request) : fail('not-leader');

const corrupt: Store = ({ key }) => (key === 2 ? fail('corrupt') : served);

test.each([1, 2, 7])(
  "%i clients find a stuck key, and quote the leader's error",
  async (threads) => {
    expect(await retry(leaderOnly(corrupt), { threads })).toMatchObject({
      verdict: 'invalid (liveness)',
      findings: [
        { summary: '1 of 3 keys could not be read for 10 s after recovery, namely key 2: corrupt' },
        { type: 'keys-not-read', details: { keys: [2] } },
      ],
    });
  },
);

test.each<[string, Store]>([
  ['followers that refuse', leaderOnly(() => served)],
  [
    'a lock that expires',
    ({ key, seconds }) => (key > 0 && seconds < 9.9 ? fail('locked') : served),
  ],
  ['shards', ({ key, node }) => (key % nodes === node ? served : fail('moved'))],
  ['an election', ({ seconds }) => (seconds < 5 ? info('timeout') : served)],
])('nothing is reported for %s', async (_, store) => {
  expect(await retry(store, { keys: 30 })).toMatchObject({ verdict: 'valid', findings: [] });
});

test('an outage of all keys does not prove that a key is stuck', async () => {
  expect((await retry(() => fail('no-leader'))).verdict).toBe('unknown (undecided)');
});

test('nor does a failure in a system in which other keys rarely work', async () => {
  const store: Store = ({ key, seconds }) => (key === 0 && seconds > 6 ? served : fail('busy'));
  expect((await retry(store)).verdict).toBe('unknown (undecided)');
});

test('a refusal is only a warning if the workload may have a rule for it', async () => {
  const { verdict, findings } = await retry(corrupt, { refusalsMayLast: true });
  expect([verdict, findings[0]!.warning]).toEqual(['valid', true]);
});

test('thousands of keys that time out end the retries soon after the bound', async () => {
  const result = await retry(({ key }) => (key > 0 ? info('timeout') : served), { keys: 2000 });
  expect(result.verdict).toBe('invalid (liveness)');
  expect(result.findings[1]).toMatchObject({ details: { count: 2000 } });
  expect(result.seconds).toBeLessThan(20);
});

test('no time passes without keys to retry', async () => {
  expect(await retry(corrupt, { keys: 0 })).toEqual({ verdict: 'valid', findings: [], seconds: 0 });
});
