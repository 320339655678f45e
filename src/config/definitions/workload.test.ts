import { describe, expect, test } from 'vitest';
import { linearizable } from '../../../checkers/linearizability/checker.ts';
import { illegal } from '../../../checkers/linearizability/model.ts';
import type { DspError } from '../../core/errors.ts';
import type { Entry } from '../../core/history/entry.ts';
import { seededRandom } from '../../core/random.ts';
import type { Perform, Workload, WorkloadContext } from '../../core/seams/workload.ts';
import { defaultBudget } from '../../core/seams/checker.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { simulate } from '../../core/generator/simulate.ts';
import { changed, shortest } from './definition.fixture.ts';
import { defineWorkload } from './define-workload.ts';
import { workloadsIn } from './definitions.ts';
import { checkerOf, needsConfig } from './checker-of-spec.ts';

const additions = defineWorkload({
  operation: (random, n) =>
    random.chance(0.5) ? { f: 'add', value: n } : { f: 'read', value: null },
  finalRead: 'read',
  perform: (session: { log: unknown[] }, operation) => session.log.push(operation),
  checks: [{ checker: 'set-full' }],
});

const file = (workloads: unknown, systems: unknown = { 'my-kv': shortest }) => ({
  name: 'dsp.config.ts',
  path: '/dsp.config.ts',
  values: {},
  systems,
  workloads,
});
const made = (fields: object = {}): Workload =>
  workloadsIn(file({ additions: { ...additions, ...fields } }), [])['additions']!;

const context: WorkloadContext = { random: seededRandom('s'), concurrency: 3, options: {} };
const asked = (generator: Generator, operationsMax = 400): Entry[] =>
  simulate({ generator, clientThreads: 3, operationsMax }).history.entries.filter(
    ({ type }) => type === 'invoke',
  );

describe('a custom workload', () => {
  test('adds every element once, on several keys at a time', () => {
    const added = asked(made().generator(context)).filter(({ f }) => f === 'add');
    expect(new Set(added.map(({ key, value }) => `${String(key)}/${String(value)}`)).size).toBe(
      added.length,
    );
    expect(new Set(added.map(({ key }) => key)).size).toBeGreaterThan(3);
  });

  test('has no key where its operations name their keys themselves', () => {
    const loaded = asked(made({ keyed: false }).generator(context));
    const recovering = asked(made({ keyed: false }).recovery(context, 1), 50);
    const values = [...loaded, ...recovering].flatMap(({ f, value }) =>
      f === 'add' ? [value] : [],
    );
    expect(loaded.every(({ key }) => key === undefined)).toBe(true);
    expect(new Set(values).size).toBe(values.length);
  });

  test('tries values that no other client tries while the system recovers', () => {
    const values = [0, 1, 2].flatMap((thread) =>
      asked(made().recovery(context, thread), 50).flatMap(({ f, value }) =>
        f === 'add' ? [value] : [],
      ),
    );
    expect(new Set(values).size).toBe(values.length);
  });

  test('writes to a given key with finalWrite, which needs finalRead', () => {
    const fields = { finalWrite: (value: number) => ({ f: 'add', value }) };
    expect(made(fields).finalWrite?.(7, 99)).toEqual({ f: 'add', key: 7, value: 99 });
    expect(() => made({ ...fields, finalRead: undefined })).toThrow('finalWrite needs');
  });

  test('reads every key at the end if it defines finalRead', () => {
    const reads = asked(made().finalReads(context, [7, 8]));
    expect(reads.map(({ f, key }) => [f, key])).toContainEqual(['read', 8]);
    expect(asked(made({ finalRead: undefined }).finalReads(context, [7, 8]))).toEqual([]);
  });

  test('performs operations on the raw session, with the key as a string', async () => {
    const session = { log: [] as unknown[] };
    const perform = made().client({}, session) as Perform;
    await perform({ f: 'add', key: 7, value: 1 }, new AbortController().signal);
    expect(session.log).toEqual([{ f: 'add', key: '7', value: 1 }]);
  });

  test('ends the run if it draws an invalid operation', () => {
    const wrong = made({ operation: () => 'add' });
    expect(() => asked(wrong.generator(context))).toThrow(
      'dsp.config.ts: workloads.additions.operation must return { f, value }, and returned "add"',
    );
  });
});

describe('a custom checker', () => {
  const never = linearizable({
    name: 'never',
    description: 'nothing can be added',
    functions: ['add'],
    initial: 0,
    call: () => 0,
    step: () => illegal,
  });
  const workload = made({ checks: [{ checker: 'set-full' }, never] });
  const specs = workload.checks({});
  const history = [
    { process: 0, type: 'invoke', f: 'add', value: 1 },
    { process: 0, type: 'ok', f: 'add', value: 1 },
  ].map((entry, index) => Object.assign(entry, { index, timeNs: index })) as Entry[];
  const input = {
    history: {
      header: { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const,
      entries: history,
      torn: false,
    },
    trace: { of: () => [] },
    nodes: [],
  };

  test('is named in the plan, and found again in the configuration', async () => {
    expect(needsConfig(specs)).toBe(true);
    expect(JSON.parse(JSON.stringify(specs))).toEqual(specs);
    const checker = checkerOf(specs[1]!, { additions: workload });
    expect(await checker.check(input, defaultBudget)).toMatchObject({
      verdict: { verdict: 'invalid' },
    });
  });

  test('gives no verdict if it is missing from the configuration', async () => {
    const result = await checkerOf(specs[1]!, {}).check(input, defaultBudget);
    expect(result.verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(result.summary).toMatch(/linearizable of the workload additions is defined in a conf/);
  });
});

describe('an invalid workload is rejected in one sentence', () => {
  const refusal = (workloads: unknown): DspError => {
    try {
      workloadsIn(file(workloads), ['register']);
    } catch (thrown) {
      return thrown as DspError;
    }
    return expect.unreachable();
  };
  const idle = { perform: () => 1, checks: additions.checks };
  test.each([
    [{ a: idle }, 'workloads.a.operation must be a function'],
    [{ a: { ...additions, checks: [] } }, 'workloads.a.checks must be a list of checks'],
    [
      { a: { ...additions, checks: [{ checker: 'sett' }] } },
      'workloads.a.checks.0: sett is not known',
    ],
    [
      { a: { ...additions, finalread: 'read' } },
      'workloads.a.finalread is not a field of a workload',
    ],
    [{ a: { ...additions, system: changed({}) } }, 'workloads.a.system must be one of the systems'],
    [{ register: additions }, 'register is one of dsp'],
    [[additions], 'workloads must be an object'],
  ])('%j: %s', (workloads, sentence) => {
    const { code, message } = refusal(workloads);
    expect(message).toContain(sentence);
    expect(code).toBe('usage');
  });

  test('a workload for a system of the file is only for that one', () => {
    expect(made({ system: shortest }).system).toBe('my-kv');
  });
});
