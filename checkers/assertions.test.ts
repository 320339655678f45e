import { expect, test } from 'vitest';
import { always, sometimes, unreachable } from '../src/assert/index.ts';
import { firstOccurrenceFilter, simulatorSlot } from '../src/assert/protocol.ts';
import type { AssertionReport } from '../src/core/model/assertions.ts';
import type { Assertions } from '../src/core/seams/assertions.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { recordAssertions } from '../src/run/phases/assertion-marks.ts';
import { AssertionCollector } from '../src/runtimes/assertions/collector.ts';
import { assertions } from './assertions.ts';
import type { RecordedEntry } from './check-history.ts';
import { inputOf } from './input.fixture.ts';

type Said = readonly [AssertionReport['kind'], boolean | undefined];

function judged(reports: readonly Said[], damaged?: string) {
  const nodes: Pick<Assertions, 'listen' | 'flush'> = {
    listen(listener) {
      for (const [kind, condition] of reports)
        listener({ kind, condition, message: 'm 1', node: 'n2', isGoal: kind === 'sometimes' });
    },
    flush: () => damaged,
  };
  return resultOf(nodes);
}

function resultOf(nodes: Pick<Assertions, 'listen' | 'flush'>) {
  const marks: RecordedEntry[] = [];
  const note = (f: string, value: unknown) =>
    marks.push({ process: 'phase', type: 'info', f, value });
  const run = { interpreter: { note } };
  recordAssertions(nodes as Assertions, run)![Symbol.dispose]();
  return assertions.check(inputOf(marks), defaultBudget);
}

test('an always that is false once is one violation of safety, whatever else it was', () => {
  expect(
    judged(
      [
        ['always', true],
        ['always', false],
        ['always', false],
      ],
      'n1',
    ),
  ).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'safety' },
    findings: [{ title: 'm _', summary: 'always "m 1" is false in n2' }],
  });
});

test('an unreachable is a violation when it is reached, not when it is only declared', () => {
  expect(judged([['unreachable', false]])).toMatchObject({ verdict: { verdict: 'invalid' } });
  expect(judged([['unreachable', undefined]])).toMatchObject({ verdict: { verdict: 'valid' } });
});

test('a sometimes that is false fails no run', () => {
  expect(
    judged([
      ['always', true],
      ['sometimes', false],
    ]),
  ).toMatchObject({
    verdict: { verdict: 'valid' },
    summary: '1 assertion always held; 0 of 1 that should sometimes hold did',
  });
});

test('a line that cannot be read does not pass', () => {
  expect(judged([], 'n1')).toMatchObject({ verdict: { verdict: 'unknown', reason: 'torn' } });
});

function resultOfCall(call: () => void) {
  const slot = simulatorSlot();
  const collector = new AssertionCollector();
  const original = slot.channel;
  slot.channel = {
    isNew: firstOccurrenceFilter(),
    write: (line) => collector.line(line, 'n1'),
    fires: () => false,
  };
  try {
    always(true, 'm');
    call();
  } finally {
    slot.channel = original;
  }
  return resultOf({ listen: collector.listen, flush: () => undefined });
}

test.each([
  ['await it', () => always(Promise.resolve(false), 'm')],
  ['await it', () => sometimes([Promise.resolve(false)], 'm')],
  ['call it', () => always(() => false, 'm')],
  ['condition first', () => always('m', false as never)],
  ['no condition', () => unreachable(false as never, 'm')],
])('a call that checks nothing is unknown, with the hint "%s"', (hint, call) => {
  expect(resultOfCall(call)).toMatchObject({
    verdict: { verdict: 'unknown', reason: 'check-failed' },
    summary: expect.stringContaining(hint),
  });
});

test('other truthy conditions hold', () => {
  const held = { verdict: { verdict: 'valid' } };
  for (const value of ['text', [], [null], {}, 1])
    expect(resultOfCall(() => always(value, 'm'))).toMatchObject(held);
});
