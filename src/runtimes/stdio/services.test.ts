import { describe, expect, test } from 'vitest';
import { checkHistory, type RecordedEntry } from '../../../checkers/check-history.ts';
import { makeChecker } from '../../../checkers/registry.ts';
import { seededRandom } from '../../core/random.ts';
import type { TrueTimeNs } from '../../core/time.ts';
import { servicesOf } from './services.ts';

function serviceNamed(name: string, seed = 1) {
  const clock = { ms: 0, now: () => (clock.ms * 1e6) as TrueTimeNs };
  return { clock, ask: servicesOf(seededRandom(seed), clock).get(name)! };
}

/** The verdict on three clients that write and read two keys in turn, a millisecond apart. */
async function verdictOf(name: string, checker: string, seed: number): Promise<string> {
  const { ask, clock } = serviceNamed(name, seed);
  const random = seededRandom(seed);
  const entries: RecordedEntry[] = [];
  for (; clock.ms < 40; clock.ms++) {
    const process = random.integer(0, 2);
    const key = random.integer(0, 1);
    const f = random.pick(['read', 'write']);
    const value = f === 'write' ? clock.ms : null;
    const response = ask(`n${process}`, { type: f, key, value });
    entries.push(
      { process, type: 'invoke', f, key, value },
      { process, type: 'ok', f, key, value: response['value'] ?? value },
    );
  }
  const options = checker === 'linearizable' ? { model: 'register' } : {};
  return (await checkHistory(makeChecker({ checker, options }), entries)).verdict.verdict;
}

test.each([
  ['lin-kv', 'linearizable', true],
  ['seq-kv', 'linearizable', false],
  ['seq-kv', 'sequential', true],
  ['lww-kv', 'sequential', false],
])('%s is always %s: %s', async (name, checker, isAlways) => {
  const verdicts = await Promise.all(
    Array.from({ length: 15 }, (_, seed) => verdictOf(name, checker, seed)),
  );
  expect(new Set(verdicts).has('invalid')).toBe(!isAlways);
  expect(verdicts).not.toContain('unknown');
});

describe('lin-kv', () => {
  test('creates a key by cas only if asked, and compares values without the order of fields', () => {
    const { ask } = serviceNamed('lin-kv');
    const cas = (from: unknown, to: unknown, create = false) =>
      ask('n0', { type: 'cas', key: [1], from, to, create_if_not_exists: create });
    expect(ask('n0', { type: 'read', key: [1] })['code']).toBe(20);
    expect(cas(0, 1)['code']).toBe(20);
    expect(cas(0, { a: 1, b: 2 }, true).type).toBe('cas_ok');
    expect(cas(0, 1, true)['code']).toBe(22);
    expect(cas({ b: 2, a: 1 }, 7).type).toBe('cas_ok');
    expect(ask('n1', { type: 'read', key: [1] })).toEqual({ type: 'read_ok', value: 7 });
  });

  test.each([
    [{ type: 'delete', key: 1 }, 10],
    [{ type: 'read' }, 12],
  ])('responds to %j with the error %i', (request, code) => {
    expect(serviceNamed('lin-kv').ask('n0', request)).toMatchObject({ type: 'error', code });
  });
});

test('in seq-kv, a write of a new value makes a client current, and one of its old value need not', () => {
  const readAfter = (isNew: boolean, seed: number): unknown => {
    const { ask } = serviceNamed('seq-kv', seed);
    ask('n1', { type: 'write', key: 'own', value: 0 });
    for (let value = 1; value <= 20; value++) ask('n0', { type: 'write', key: 'x', value });
    ask('n1', { type: 'write', key: 'own', value: isNew ? 1 : 0 });
    return ask('n1', { type: 'read', key: 'x' })['value'];
  };
  expect(new Set([1, 2, 3, 4, 5].map((seed) => readAfter(true, seed)))).toEqual(new Set([20]));
  expect(new Set([1, 2, 3, 4, 5].map((seed) => readAfter(false, seed))).size).toBeGreaterThan(1);
});

test('the replicas of lww-kv converge', () => {
  const { ask, clock } = serviceNamed('lww-kv');
  const values = () =>
    new Set(Array.from({ length: 30 }, () => ask('n0', { type: 'read', key: 1 })['value']));
  for (const value of [1, 2, 3]) ask('n0', { type: 'write', key: 1, value });
  expect(values().size).toBeGreaterThan(1);
  clock.ms = 1000;
  expect(values().size).toBe(1);
});

test('lin-tso counts up for all nodes together', () => {
  const { ask } = serviceNamed('lin-tso');
  expect(['n0', 'n1', 'n0'].map((node) => ask(node, { type: 'ts' })['ts'])).toEqual([0, 1, 2]);
});
