import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test } from 'vitest';
import { type CheckerSpec, defaultBudget } from '../core/seams/checker.ts';
import { type Judge, openJudge } from './judge.ts';
import type { FileSource, Judgement, JudgeRequest } from './request.ts';
import { endShortJob } from './short-job.ts';
import { judgingSmallFilesHere } from './small-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-small-files-'));
const separate = openJudge(defaultBudget);
afterEach(endShortJob);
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

let fileCount = 0;

function requestFor(
  text: string,
  check = register,
  budget = defaultBudget,
): JudgeRequest & { source: FileSource } {
  const path = join(folder, `history-${fileCount++}.edn`);
  writeFileSync(path, text);
  return { source: { kind: 'file', path, format: 'auto' }, checks: [check], budget };
}

/** The real judge, with a count of the requests that reach its process. */
function counted(
  attemptMs: number,
  paths: readonly string[] = [],
): { judge: Judge; passedOn: () => number } {
  let count = 0;
  const counting: Judge = {
    ...separate,
    judge(...args) {
      count++;
      return separate.judge(...args);
    },
  };
  return { judge: judgingSmallFilesHere(counting, paths, attemptMs), passedOn: () => count };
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

test('each file of a batch gets its own result, and only a large or empty one is passed on', async () => {
  const small = Array.from({ length: 40 }, (_, value) => write + readOf(String(value % 3)));
  const requests = small.toSpliced(2, 0, write.repeat(4000), '').map((text) => requestFor(text));
  const { judge, passedOn } = counted(
    generousMs,
    requests.map(({ source }) => source.path),
  );
  for (const request of requests) {
    const outcome = await judge.judge(request).then(withoutTimes, String);
    expect(outcome).toEqual(await separate.judge(request).then(withoutTimes, String));
  }
  expect(passedOn()).toBe(2);
});

test('a result from a batch is not used for a request with other options', async () => {
  const first = requestFor(write);
  const second = requestFor(readOf('7'), {
    ...register,
    options: { model: 'register', initial: 7 },
  });
  const { judge } = counted(generousMs, [first.source.path, second.source.path]);
  await judge.judge(first);
  expect((await judge.judge(second)).checks[0]!.result.verdict.verdict).toBe('valid');
});

test('a request for the summary gets the same first finding, without those of other kinds', async () => {
  const request = requestFor(write + readOf('nil') + readOf('2'));
  for (const judge of [counted(generousMs).judge, separate]) {
    const { result } = (await judge.judge(request)).checks[0]!;
    const { checks } = await judge.judge({ ...request, isSummaryOnly: true });
    expect(result.findings).toHaveLength(2);
    expect(checks[0]!.result).toEqual({ ...result, findings: result.findings.slice(0, 1) });
  }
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
  const clients = Array.from({ length: 40 }, (_, client) => client + 2);
  const concurrentWrites = ['invoke', 'ok']
    .flatMap((type) => clients.map((client) => line(client, type, 'write', String(client))))
    .join('');
  const exhaustive = { ...register, options: { model: 'register', engine: 'porcupine' } };
  const budget = { ...defaultBudget, timeMsMax: 500 };
  const request = requestFor(concurrentWrites + readOf('1'), exhaustive, budget);
  const later = requestFor(write, exhaustive, budget);
  const { judge, passedOn } = counted(20, [request.source.path, later.source.path]);
  const hard = await judge.judge(request);
  expect(hard.checks[0]!.result.verdict).toMatchObject({ verdict: 'unknown', reason: 'budget' });
  await judge.judge(later);
  expect(passedOn()).toBe(2);
});
