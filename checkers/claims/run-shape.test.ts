/** How the phases and steps of a run change the result of a claim. */
import { expect, test } from 'vitest';
import { valid } from '../../src/core/findings/verdict.ts';
import { phaseProcess } from '../../src/core/history/entry.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import type { RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { makeChecker } from '../registry.ts';

const mark = (f: string, value: unknown = null): RecordedEntry => ({
  process: phaseProcess,
  type: 'info',
  f,
  value,
});
const done = (f: string, input: unknown, output = input): RecordedEntry[] => [
  { process: 0, type: 'invoke', f, value: input },
  { process: 0, type: 'ok', f, value: output },
];
const check = (checker: string, entries: readonly RecordedEntry[]) =>
  makeChecker({ checker }).check(inputOf(entries), defaultBudget);

const halfRead = [mark('load'), ...done('add', 1), ...done('read', null, [1]), ...done('add', 2)];

test('a set with unread elements is unknown if the final reads could not run', async () => {
  expect(await check('set-full', [...halfRead, mark('settle')])).toMatchObject({
    verdict: { verdict: 'unknown' },
    summary: '1 of 2 elements was never read, because the final reads could not run',
  });
});

test.each([
  ['after its final reads', [mark('settle'), mark('final-reads')]],
  ['if every element was read', [...done('read', null, [1, 2]), mark('settle')]],
  ['in a shrunk run that ends after healing', [mark('heal')]],
])('a set stays valid %s', async (_, ending) => {
  expect((await check('set-full', [...halfRead, ...ending])).verdict).toEqual(valid);
});

test('each step of a sweep keeps a violation, however many came before', async () => {
  const step = (id: string) => mark('sweep-step', { id, fault: id, target: '' });
  const unwritten = (element: number) => done('read', null, [element]);
  const first = [step('calm'), ...[1, 2, 3, 4, 5, 6, 7].flatMap(unwritten)];
  const { findings } = await check('set-full', [...first, step('kill'), ...unwritten(8)]);
  expect(findings).toHaveLength(6);
  expect(findings.at(-1)!.entries[0]).toBeGreaterThan(first.length);
});

test('a result says that the final reads of a key failed', async () => {
  const [invoke] = done('read', null);
  const ending = [mark('final-reads'), invoke!, { ...invoke!, type: 'fail' } as const];
  const { summary } = await check('set-full', [...halfRead, ...ending]);
  expect(summary).toBe('1 element stable, 1 never read; the final reads of 1 key failed');
});

test('a final write is not an element that was never read', async () => {
  const reads = [mark('final-reads'), ...done('read', null, [1, 2])];
  const writes = [mark('final-writes'), ...done('add', 3)];
  const { summary } = await check('set-full', [...halfRead, ...reads, ...writes]);
  expect(summary).toBe('2 elements stable, 0 never read');
});
