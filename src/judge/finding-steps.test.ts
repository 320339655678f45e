import { expect, test } from 'vitest';
import type { RecordedEntry } from '../../checkers/check-history.ts';
import { inputOf } from '../../checkers/input.fixture.ts';
import { mark } from '../../checkers/lost-writes/runs.fixture.ts';
import { makeChecker } from '../../checkers/registry.ts';
import { defaultBudget } from '../core/seams/checker.ts';
import { inStep, withSteps, withSuspectedStep } from './finding-steps.ts';
import type { NodeId } from '../core/model/ids.ts';
import { type Finding, invalid } from '../core/findings/verdict.ts';

const stepThatGenerates7 = (id: string): RecordedEntry[] => [
  ...mark('sweep-step', { id }),
  { process: 0, type: 'invoke', f: 'generate', value: null },
  { process: 0, type: 'ok', f: 'generate', value: 7 },
];

test('a duplicate id belongs to the step that first repeated it', async () => {
  const input = inputOf(['calm', 'kill:all', 'pause:all'].flatMap(stepThatGenerates7));
  const result = await makeChecker({ checker: 'unique-ids' }).check(input, defaultBudget);
  expect(withSteps(result, input).findings).toMatchObject([{ step: 'kill:all' }]);
});

function stepOfFinding(
  entries: RecordedEntry[],
  type: string,
  evidence: number[],
): string | undefined {
  const findings = [{ type, kind: 'safety', summary: '', entries: evidence }] as const;
  const result = { checker: 'any', verdict: invalid('safety'), summary: '', findings };
  return withSteps(result, inputOf(entries)).findings[0]!.step;
}

test.each(['lost-record', 'stale-token', 'held-by-two', 'G-single-realtime', 'long-fork'])(
  '%s belongs to the step of its later operation',
  (type) => {
    const entries = ['calm', 'kill:all'].flatMap(stepThatGenerates7);
    expect(stepOfFinding(entries, type, [1, 4])).toBe('kill:all');
    expect(stepOfFinding(entries, type, [4, 1])).toBe('kill:all');
  },
);

test('the calm step is blamed for a response only if no fault came before it', () => {
  const [calm, invoke, ok] = stepThatGenerates7('calm');
  const begun = [calm!, invoke!, ...mark('sweep-step', { id: 'kill:all' })];
  const kill = { process: 'nemesis:kill', type: 'invoke', f: 'start', value: null } as const;
  expect(stepOfFinding([...begun, kill, ok!], 'missed-event', [1])).toBe('kill:all');
  expect(stepOfFinding([...begun, ok!, kill], 'missed-event', [1])).toBe('calm');
});

const at = (node: string, f: string, value: unknown): RecordedEntry[] => [
  { process: 0, type: 'invoke', f, key: 1, value: f === 'read' ? null : value },
  { process: 0, type: 'ok', f, key: 1, value, node: node as NodeId },
];
const reads = (n1: number[], n2: number[]) => [...at('n1', 'read', n1), ...at('n2', 'read', n2)];
const write = at('n1', 'blind-write', 7);
const fault = { process: 'nemesis:kill', type: 'invoke', f: 'start', value: null } as const;

/** A sweep whose steps have all recovered, and its final reads. */
const sweepOf = (
  steps: Record<string, RecordedEntry[]>,
  last: RecordedEntry[],
): RecordedEntry[] => [
  ...Object.entries(steps).flatMap(([id, entries]) =>
    mark('sweep-step', { id }).concat(
      id === 'calm' ? [] : [fault, { ...fault, type: 'ok' }],
      entries,
      mark('sweep-step-ended', { id, isInspected: true, recoverySeconds: 1 }),
    ),
  ),
  ...mark('heal'),
  ...mark('final-reads'),
  ...last,
  ...last,
];

async function blamedBy(checker: string, entries: RecordedEntry[]): Promise<string> {
  const input = inputOf(entries);
  const result = withSteps(await makeChecker({ checker }).check(input, defaultBudget), input);
  const { step, isStepSuspected } = withSuspectedStep([result], input.history.entries)[0]!
    .findings[0]!;
  return isStepSuspected ? `probably ${step}` : `${step}`;
}

const lost = reads([], []);
const diverged = reads([7], []);
const agreed = reads([7], [7]);

test.each([
  ['kill', { calm: write, kill: lost, pause: lost }],
  ['pause', { calm: write, kill: diverged, pause: lost }],
  ['pause', { calm: write, kill: [...lost, ...agreed], pause: lost }],
  ['probably kill', { calm: [], kill: write, pause: [] }],
  ['probably kill', { calm: write, kill: [], pause: [] }],
])('a lost value belongs to the step that first missed it for good: %s', async (step, steps) => {
  expect(await blamedBy('siblings', sweepOf(steps, lost))).toBe(step);
});

const damage = mark('sweep-damage', { type: 'not-converged', keys: [1], seconds: 20 });

test.each([
  ['kill', { calm: write, kill: diverged, pause: [] }],
  ['kill', { calm: write, kill: diverged, pause: [...diverged, ...damage] }],
  ['kill', { calm: diverged, kill: diverged, pause: [] }],
  ['pause', { calm: write, kill: [...diverged, ...agreed], pause: diverged }],
  ['probably kill', { calm: [], kill: write, pause: [] }],
  ['probably pause', { calm: [], kill: [], pause: [] }],
])('a lasting disagreement belongs to the step in which it began: %s', async (step, steps) => {
  expect(await blamedBy('converged', sweepOf(steps, diverged))).toBe(step);
});

test("a step's faults include the one that an earlier step left active", () => {
  const steps = [{ id: 'clock' }, { id: 'pause' }, { id: 'kill', after: 'clock' }];
  const input = inputOf(steps.flatMap((step) => mark('sweep-step', step)));
  const faults = input.history.entries.map(({ timeNs }) => ({ fromNs: timeNs }));
  expect(inStep(faults, { step: 'kill' } as Finding, input)).toEqual([faults[0], faults[2]]);
  expect(inStep(faults, { step: 'pause' } as Finding, input)).toEqual([faults[1]]);
});

test.each([
  ['lost-record', [[1, 8]]],
  ['inconsistent-offset', [[0, 8]]],
])('%s belongs to the first step that polled it', async (type, records) => {
  const send = (offset: number, value: number): RecordedEntry[] => [
    { process: 0, type: 'invoke', f: 'send', value: [['send', 'a', value]] },
    { process: 0, type: 'ok', f: 'send', value: [['send', 'a', [offset, value]]] },
  ];
  const poll = (process: number): RecordedEntry[] => [
    { process, type: 'invoke', f: 'poll', value: [['poll']] },
    { process, type: 'ok', f: 'poll', value: [['poll', { a: records }]] },
  ];
  const input = inputOf(
    sweepOf({ calm: [...send(0, 7), ...send(1, 8)], kill: poll(1), pause: poll(2) }, []),
  );
  const checker = makeChecker({ checker: 'log', options: { consumersAlone: true } });
  const { findings } = withSteps(await checker.check(input, defaultBudget), input);
  expect(findings).toContainEqual(expect.objectContaining({ type, step: 'kill' }));
});
