import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { type CheckerSpec, defaultBudget } from '../core/seams/checker.ts';
import { type Judge, openJudge } from './judge.ts';
import type { Judgement, JudgeRequest } from './request.ts';
import { judgingSmallFilesHere } from './small-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-small-files-'));
const separate = openJudge(defaultBudget);
afterAll(async () => {
  await separate[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

const line = (process: number, type: string, f: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
const write = line(0, 'invoke', 'write', '1') + line(0, 'ok', 'write', '1');
const readOf = (value: string): string =>
  line(1, 'invoke', 'read', 'nil') + line(1, 'ok', 'read', value);

const register: CheckerSpec = { checker: 'linearizable', options: { model: 'register' } };

function requestFor(text: string, check = register, budget = defaultBudget): JudgeRequest {
  const path = join(folder, 'history.edn');
  writeFileSync(path, text);
  return { source: { kind: 'file', path, format: 'auto' }, checks: [check], budget };
}

/** The real judge, with a count of the requests that reach its process. */
function counted(attemptMs: number): { judge: Judge; passedOn: () => number } {
  let count = 0;
  const counting: Judge = {
    ...separate,
    judge(...args) {
      count++;
      return separate.judge(...args);
    },
  };
  return { judge: judgingSmallFilesHere(counting, attemptMs), passedOn: () => count };
}

const withoutTimes = ({ checks, ...rest }: Judgement): object => ({
  ...rest,
  results: checks.map(({ result }) => result),
});

const generousMs = 60_000;

test.each([
  ['valid', write + readOf('1')],
  ['invalid', write + readOf('2')],
  ['valid', `${write}not an operation\n${readOf('1')}`],
])('a small %s file gets the result of the process without it', async (verdict, text) => {
  const { judge, passedOn } = counted(generousMs);
  const request = requestFor(text);
  const judgement = await judge.judge(request);
  expect(judgement.checks[0]!.result.verdict.verdict).toBe(verdict);
  expect(withoutTimes(judgement)).toEqual(withoutTimes(await separate.judge(request)));
  expect(passedOn()).toBe(0);
});

test('a large file goes to the process', async () => {
  const { judge, passedOn } = counted(generousMs);
  const { operations } = await judge.judge(requestFor(write.repeat(4000)));
  expect([operations, passedOn()]).toEqual([4000, 1]);
});

test('an error is reported by the process', async () => {
  const { judge, passedOn } = counted(generousMs);
  await expect(judge.judge(requestFor(write, { checker: 'none' }))).rejects.toThrow(/not known/);
  expect(passedOn()).toBe(1);
});

test('a search that does not end is interrupted, and it and later files go to the process', async () => {
  const { judge, passedOn } = counted(20);
  const clients = Array.from({ length: 40 }, (_, client) => client + 2);
  const concurrentWrites = ['invoke', 'ok']
    .flatMap((type) => clients.map((client) => line(client, type, 'write', String(client))))
    .join('');
  const exhaustive = { ...register, options: { model: 'register', engine: 'porcupine' } };
  const budget = { ...defaultBudget, timeMsMax: 500 };
  const hard = await judge.judge(requestFor(concurrentWrites + readOf('1'), exhaustive, budget));
  expect(hard.checks[0]!.result.verdict).toMatchObject({ verdict: 'unknown', reason: 'budget' });
  await judge.judge(requestFor(write));
  expect(passedOn()).toBe(2);
});
