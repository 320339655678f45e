import { describe, expect, test } from 'vitest';
import { judged } from '../checkers/claims/reference.fixture.ts';
import type { History } from '../src/core/history/entry.ts';
import { seededRandom } from '../src/core/random.ts';
import { info, ok } from '../src/core/seams/client.ts';
import type { WorkloadContext } from '../src/core/seams/workload.ts';
import { nsPerMs } from '../src/core/time.ts';
import { simulate } from '../src/core/generator/simulate.ts';
import { counter } from './counter.ts';

const contextOf = (seed: number, options = {}): WorkloadContext => ({
  random: seededRandom(seed),
  concurrency: 10,
  options,
});

/**
 * A job queue that books adds. During an outage most adds time out and are dropped. If it is
 * broken, the first add after the outage is delivered and booked twice.
 */
function jobQueue(context: WorkloadContext, isBroken: boolean): History {
  const counts = new Map<unknown, number>();
  let redelivers = isBroken;
  return simulate({
    generator: counter.generator(context),
    clientThreads: context.concurrency,
    random: context.random.fork('queue'),
    operationsMax: 240,
    respond({ f, key, value }, random, n) {
      const count = counts.get(key) ?? 0;
      if (f === 'read') return { latencyNs: nsPerMs, completion: ok(count) };
      if (n >= 130 && n < 170 && random.chance(0.8))
        return { latencyNs: nsPerMs, completion: info('timeout') };
      const times = n >= 170 && redelivers ? 2 : 1;
      if (times === 2) redelivers = false;
      counts.set(key, count + times * Number(value));
      return { latencyNs: nsPerMs, completion: ok(value) };
    },
  }).history;
}

async function outcomes(isBroken: boolean): Promise<string[]> {
  const seeds = Array.from({ length: 10 }, (_, seed) => seed);
  const results = await Promise.all(
    seeds.map((seed) => judged('counter', jobQueue(contextOf(seed), isBroken))),
  );
  return results.map(({ verdict, findings }) =>
    `${verdict.verdict} ${findings[0]?.type ?? ''}`.trim(),
  );
}

describe('a queue whose adds time out', () => {
  test('is caught in every run if it books one job twice', async () => {
    expect(new Set(await outcomes(true))).toEqual(new Set(['invalid counter-too-high']));
  });

  test('passes without a note if it books none twice', async () => {
    expect(new Set(await outcomes(false))).toEqual(new Set(['valid']));
  });
});

const amountsOfFirstCounter = (context: WorkloadContext): unknown[] =>
  simulate({ generator: counter.generator(context), clientThreads: 10, operationsMax: 130 })
    .history.entries.filter(({ type, f, key }) => type === 'invoke' && f === 'add' && key === 0)
    .map(({ value }) => value);

test('each counter gets every power of three up to amount-max once', () => {
  expect(amountsOfFirstCounter(contextOf(1, { 'amount-max': '30' }))).toEqual([1, 3, 9, 27]);
  expect(amountsOfFirstCounter(contextOf(1, { 'amount-max': '1' }))).toEqual([1]);
  expect(amountsOfFirstCounter(contextOf(1)).at(-1)).toBe(177_147);
});

test.each(['0', '1.5', 'large', '', '1e20'])('amount-max=%s is refused', (given) => {
  expect(() => counter.checks({ 'amount-max': given })).toThrow(
    `--option amount-max is "${given}"`,
  );
});

test('each recovery attempt has a new counter', () => {
  const keys = simulate({
    generator: counter.recovery(contextOf(1), 3),
    clientThreads: 1,
    operationsMax: 4,
  })
    .history.entries.filter(({ type }) => type === 'invoke')
    .map(({ f, key }) => `${f} ${key}`);
  expect(keys).toEqual([
    'add recovery-3-0',
    'read recovery-3-0',
    'add recovery-3-1',
    'read recovery-3-1',
  ]);
});
