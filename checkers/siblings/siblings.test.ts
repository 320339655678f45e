import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { pair } from '../../src/core/history/operation.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { scaled } from '../../test/support/size.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { explicable } from './oracle.fixture.ts';
import { siblings } from './siblings.ts';

type Step = readonly RecordedEntry[];

const step = (process: number, f: string, input: unknown, type: Entry['type'], value: unknown) => [
  { process, f, type: 'invoke' as const, value: input },
  { process, f, type, value },
];
const read = (process: number, ...values: readonly number[]): Step =>
  step(process, 'read', null, 'ok', values);
const write = (process: number, value: number, type: Entry['type'] = 'ok'): Step =>
  step(process, 'write', value, type, value);
const blind = (process: number, value: number, type: Entry['type'] = 'ok'): Step =>
  step(process, 'blind-write', value, type, value);
const remove = (process: number, type: Entry['type'] = 'ok'): Step =>
  step(process, 'delete', null, type, null);

const judged = (...steps: readonly Step[]) => checkHistory(siblings, steps.flat());
const verdict = async (...steps: readonly Step[]) => {
  const { verdict, findings } = await judged(...steps);
  return [describeVerdict(verdict), ...new Set(findings.map(({ type }) => type))].join(': ');
};

describe('a value that was acknowledged', () => {
  test('is there at the end, beside those that did not know of it', async () => {
    expect(await verdict(blind(1, 7), blind(2, 8), read(3, 7, 8))).toBe('valid');
    expect(await verdict(blind(1, 7), blind(2, 8), read(3, 8))).toBe(
      'invalid (safety): lost-value',
    );
  });

  test('may be gone when a client that had read it wrote or deleted', async () => {
    expect(await verdict(blind(1, 7), read(2, 7), write(2, 8), read(3, 8))).toBe('valid');
    expect(await verdict(blind(1, 7), read(2, 7), remove(2), read(3))).toBe('valid');
    expect(await verdict(blind(1, 7), read(2), write(2, 8), read(3, 8))).toBe(
      'invalid (safety): lost-value',
    );
  });

  test('may have been replaced by a write of unknown outcome that is there', async () => {
    const unknown = [blind(1, 7), read(2, 7), write(2, 8, 'info')];
    expect(await verdict(...unknown, read(3, 8))).toBe('valid');
    expect(await verdict(...unknown, read(3, 7))).toBe('valid');
    expect(await verdict(...unknown, read(3))).toBe('invalid (safety): lost-value');
    expect(await verdict(blind(1, 7), read(2, 7), remove(2, 'info'), read(3))).toBe('valid');
  });

  test('is named with the read that has it not', async () => {
    expect(await judged(blind(1, 7), read(2))).toMatchObject({
      summary: '7, written by client 1, is missing at the end, and no visible write replaced it',
      findings: [{ type: 'lost-value', entries: [0, 2] }],
    });
  });
});

describe('a value that was replaced', () => {
  test('is never read beside what replaced it, not even while nodes differ', async () => {
    const replaced = [blind(1, 7), read(2, 7), write(2, 8)];
    expect(await verdict(...replaced, read(3, 7), blind(3, 9), read(3, 8, 9))).toBe('valid');
    expect(await judged(...replaced, read(3, 7, 8), blind(3, 9), read(3, 8, 9))).toMatchObject({
      summary: 'client 3 read 7, though client 2 had read it before and replaced it by 8',
      findings: [{ type: 'replaced-value', entries: [6, 4, 0] }],
    });
  });

  test('is not back at the end', async () => {
    const deleted = [blind(1, 7), read(2, 7), remove(2)];
    expect(await verdict(...deleted, read(3, 7))).toBe('invalid (safety): replaced-value');
    const failed = [blind(1, 7), read(2, 7), remove(2, 'fail')];
    expect(await verdict(...failed, read(3, 7))).toBe('valid');
  });

  test('is not replaced again by the second write of a client that read once', async () => {
    const twice = [blind(1, 7), read(2, 7), write(2, 8), write(2, 9)];
    expect(await verdict(...twice, read(3, 8, 9))).toBe('valid');
    expect(await verdict(...twice, read(3, 9))).toBe('invalid (safety): lost-value');
  });
});

test('a value that was never written, or whose write failed, is not read', async () => {
  expect(await verdict(blind(1, 7), read(2, 7, 8))).toBe('invalid (safety): unwritten-value');
  expect(await verdict(blind(1, 7), blind(2, 8, 'fail'), read(2, 7, 8))).toBe(
    'invalid (safety): unwritten-value',
  );
});

describe('where nodes are named', () => {
  const at = (node: number, steps: Step) =>
    steps.map((entry) => Object.assign({ node: nodeIds(3)[node - 1]! }, entry));
  const verdictAt = async (...steps: readonly Step[]) => {
    const input = inputOf(steps.flat(), nodeIds(3));
    return describeVerdict((await siblings.check(input, defaultBudget)).verdict);
  };

  test('a value is lost once all of them agree, and may be on its way until then', async () => {
    const reads = (...values: readonly number[][]) =>
      [0, 1].flatMap(() => values.map((each, node) => at(node + 1, read(node, ...each))));
    const written = at(1, blind(1, 7));
    expect(await verdictAt(written, ...reads([7], [7], [7]))).toBe('valid');
    expect(await verdictAt(written, ...reads([], [], []))).toBe('invalid (safety)');
    expect(await verdictAt(written, ...reads([], [], [7]))).toBe('unknown (undecided)');
    expect(await verdictAt(written, ...reads([], []))).toBe('unknown (undecided)');
  });
});

test('small random histories are judged as brute force judges them', async () => {
  const seen = { valid: 0, invalid: 0 };
  const tapes = fc.array(fc.nat({ max: 2 ** 20 }), { minLength: 6, maxLength: 24 });
  await fc.assert(
    fc.property(tapes, async (tape) => {
      const entries = randomHistory(tape);
      const { verdict } = await checkHistory(siblings, entries);
      const placed = entries.map((entry, index) =>
        Object.assign({ timeNs: index }, entry, { index }),
      );
      const expected = explicable(pair(placed).operations) ? 'valid' : 'invalid';
      seen[expected] += 1;
      expect(verdict.verdict).toBe(expected);
    }),
    { numRuns: scaled(20_000) },
  );
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(scaled(20_000) / 20);
});

/** Up to seven writes by three clients, and reads that return any of their values. */
function randomHistory(tape: readonly number[]): RecordedEntry[] {
  let at = 0;
  const draw = (below: number): number => (tape[at++] ?? 0) % below;
  const steps: Step[] = [blind(0, 0)];
  const processes = [0, 1, 2];
  let written = 1;
  const someRead = (process: number) => {
    const values = Array.from({ length: written }, (_, value) => value);
    return read(process, ...values.filter((value) => draw(value === written - 1 ? 2 : 3) === 0));
  };
  while (at < tape.length && written < 7) {
    const thread = draw(3);
    const process = processes[thread]!;
    const type = (['ok', 'ok', 'info', 'fail'] as const)[draw(4)]!;
    const kind = draw(6);
    if (kind < 2) steps.push(someRead(process));
    else if (kind === 2) steps.push(blind(process, written++, type));
    else if (kind === 3) steps.push(remove(process, type));
    else steps.push(write(process, written++, type));
    if (kind >= 2 && type === 'info') processes[thread] = process + 3;
  }
  return [...steps, someRead(0)].flat();
}
