/** The history is well-formed for any behaviour of clients and nemeses, tested with random ones. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { decodeEntries, encodeEntry, encodeHeader } from '../../core/history/codec.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { pair } from '../../core/history/operation.ts';
import { type Completion, fail, info, ok } from '../../core/seams/client.ts';
import { nsPerMs } from '../../core/time.ts';
import { any } from '../../core/generator/any.ts';
import { limit } from '../../core/generator/limit.ts';
import { onClients, onNemesis } from '../../core/generator/on-threads.ts';
import { constant, fromFunction } from '../../core/generator/operations.ts';
import { seededRandom } from '../../core/random.ts';
import { afterMs, never, Refused, world, type World } from './world.fixture.ts';

/**
 * The behaviour of a client, or of opening one: it returns, throws or hangs, at once, in time, or
 * too late.
 */
const behaviours = fc.record({
  does: fc.constantFrom('ok', 'fail', 'info', 'refused', 'throws', 'throws at once', 'hangs'),
  ms: fc.constantFrom(0, 0, 1, 50, 99, 100, 101, 150, 400),
});
type Behaviour = typeof behaviours extends fc.Arbitrary<infer T> ? T : never;

async function behave({ clock }: World, { does, ms }: Behaviour): Promise<Completion> {
  if (does === 'hangs') return never();
  if (ms > 0) await afterMs(clock, ms, ok());
  switch (does) {
    case 'ok':
      return ok(ms);
    case 'fail':
      return fail('no');
    case 'info':
      return info('lost');
    case 'refused':
      throw new Refused();
    case 'throws':
    case 'throws at once':
      throw new Error(does);
  }
}

const writes = fromFunction(seededRandom(0), (_, n) => ({ f: 'write', value: n }));

interface Scenario {
  readonly clientThreads: number;
  readonly calls: readonly Behaviour[];
  readonly opens: readonly Behaviour[];
  readonly faults: readonly Behaviour[];
  readonly interruptMs: number;
}

const scenarios: fc.Arbitrary<Scenario> = fc.record({
  clientThreads: fc.integer({ min: 1, max: 4 }),
  calls: fc.array(behaviours, { minLength: 1, maxLength: 20 }),
  opens: fc.array(behaviours, { minLength: 1, maxLength: 6 }),
  faults: fc.array(behaviours, { minLength: 1, maxLength: 4 }),
  interruptMs: fc.integer({ min: 0, max: 2_000 }),
});

/** Runs two generators one after the other. The first one is interrupted at the given time. */
async function historyOf({ clientThreads, calls, opens, faults, interruptMs }: Scenario) {
  let opened = 0;
  let applied = 0;
  const it: World = world({
    clientThreads,
    nemeses: ['kill'],
    operationTimeoutMs: 100,
    limits: { nemesisTimeoutMs: 300, interruptGraceMs: 60 },
    respond({ n }) {
      const behaviour = calls[n % calls.length]!;
      if (behaviour.does === 'throws at once') throw new Error('at once');
      return behave(it, behaviour);
    },
    async openClient(process, thread) {
      const behaviour = opens[opened++ % opens.length]!;
      await behave(it, behaviour);
      return it.open(process, thread);
    },
    async applyNemesis() {
      await behave(it, faults[applied++ % faults.length]!);
      return { outcome: 'installed', evidence: {} };
    },
  });
  const generator = any(
    onClients(limit(40, writes)),
    onNemesis('kill', limit(5, constant({ f: 'start', value: null }))),
  );
  const controller = new AbortController();
  it.clock.after(interruptMs * nsPerMs, () => controller.abort());
  await it.clock.until(it.interpreter.interpret(generator, controller.signal));
  it.interpreter.markPhase('next');
  await it.clock.until(it.interpreter.interpret(generator));
  const ended = it.entries.length;
  await it.clock.until(it.interpreter[Symbol.asyncDispose]());
  // Late results arrive at this point, and must be ignored.
  await it.clock.until(afterMs(it.clock, 10_000, ok()));
  expect(it.entries).toHaveLength(ended);
  return it;
}

function expectWellFormed(entries: readonly Entry[]): void {
  const actors = entries.filter((entry) => entry.process !== 'phase');
  const { problems, operations } = pair(actors, () => true);
  expect(problems).toEqual([]);
  expect(operations.every((operation) => operation.completeIndex !== undefined)).toBe(true);
  const retired = new Set<unknown>();
  let timeNs = 0;
  entries.forEach((entry, index) => {
    expect(entry.index).toBe(index);
    expect(entry.timeNs).toBeGreaterThanOrEqual(timeNs);
    expect(retired).not.toContain(entry.process);
    if (entry.type === 'info' && isClient(entry.process)) retired.add(entry.process);
    timeNs = entry.timeNs;
  });
}

test('the history is well-formed, complete, and read back as it was written', async () => {
  await fc.assert(
    fc.property(scenarios, async (scenario) => {
      const { entries } = await historyOf(scenario);
      expectWellFormed(entries);
      const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
      const text = encodeHeader(header) + entries.map(encodeEntry).join('');
      const lines = text.split('\n').slice(0, -1);
      expect([...decodeEntries(lines, 'history')]).toEqual(JSON.parse(JSON.stringify(entries)));
    }),
    { numRuns: scaled(300) },
  );
}, 120_000);

test('what is recorded as fail was never sent, or was refused by its client', async () => {
  await fc.assert(
    fc.property(scenarios, async (scenario) => {
      const { entries, clients } = await historyOf(scenario);
      const sent = new Set(clients.flatMap((each) => each.calls));
      const unsent = entries.filter(
        (entry) => entry.type === 'fail' && !['no', 'refused'].includes(entry.error!),
      );
      const values = new Set([...sent].map((operation) => operation.value));
      // Both generators write the same values, so this can only be checked for values that were
      // invoked once.
      const invoked = Map.groupBy(
        entries.filter((entry) => entry.type === 'invoke' && entry.f === 'write'),
        (entry) => entry.value,
      );
      for (const { value, error } of unsent) {
        expect(['timeout', 'interrupted', 'lost']).toContain(error);
        if (invoked.get(value)!.length === 1) expect(values).not.toContain(value);
      }
      expect(clients.every((each) => each.closed)).toBe(true);
    }),
    { numRuns: scaled(300) },
  );
}, 120_000);
