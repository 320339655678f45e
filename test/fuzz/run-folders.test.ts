/**
 * Damaged run folders: every command that reads one tells of the damage, and believes none of it.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { recordedRun } from '../../src/cli/recorded-run.ts';
import { scheduleOf } from '../../src/core/model/schedule.ts';
import { plain, showText } from '../../src/report/text/terminal.ts';
import { readJudgedRun, writeGateFiles } from '../../src/report/text/write-gate-files.ts';
import { openJudge } from '../../src/judge/judge.ts';
import { renderReport } from '../../src/report/render.ts';
import { checkerSpecsOf } from '../../src/run/verdict/checker-specs.ts';
import { verdictFrom } from '../../src/run/verdict/verdict-from.ts';
import { failedRun } from '../../src/campaign/shrink/shrink-run.ts';
import { readHistory } from '../../src/store/read-history.ts';
import { readPlan } from '../../src/store/read-run.ts';
import { dsp } from '../support/dsp.ts';
import { damage, damaged, linesOnly, type Damage } from './damage.ts';
import { fuzz, kept, told } from './fuzzing.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-fuzz-'));
const judge = openJudge({ memoryBytesMax: 2 ** 29 });
afterAll(async () => {
  await judge[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

const violated = ['--runtime', 'sim', '--nemesis', 'partition', '--bug', 'quorum/half-is-enough'];

beforeAll(async () => {
  cpSync('results/sample', join(folder, 'valid'), { recursive: true });
  await dsp([
    'test',
    ...violated,
    '--time-limit',
    '2',
    '--until-fail',
    '--seed',
    '1',
    '--out',
    folder,
  ]);
  cpSync(join(folder, 'latest'), join(folder, 'invalid'), { recursive: true, dereference: true });
});

/** What the commands do with a folder, without a start of dsp for each. */
const readers = {
  check: judged,
  show: (run: string) => showText(readJudgedRun(run), plain),
  gates: writeGateFiles,
  report: (run: string) => renderReport(run),
  replay: async (run: string) => {
    const { plan } = await recordedRun(run, folder, {});
    return scheduleOf(readHistory(run).entries, plan.concurrency);
  },
  shrink: (run: string) => failedRun(run, readPlan(run)),
} satisfies Record<string, (run: string) => unknown>;

async function judged(run: string) {
  const plan = readPlan(run);
  const history = readHistory(run);
  const { checks } = await judge.judge({
    source: { kind: 'run', folder: run },
    checks: checkerSpecsOf(plan),
    budget: { timeMsMax: 5000, memoryBytesMax: 2 ** 29 },
  });
  const results = checks.map(({ result }) => result);
  return verdictFrom(plan, history, results, 0).verdict;
}

describe.each(['valid', 'invalid'])('the folder of a run that was %s', (verdict) => {
  const run = join(folder, verdict);
  const reader = fc.constantFrom(...(Object.keys(readers) as (keyof typeof readers)[]));

  test.each([
    ['plan.json', 100],
    ['verdict.json', 100],
    ['history.jsonl', 40],
    ['messages.jsonl', 20],
    ['nodes/n1/trace.jsonl', 30],
    ['nodes/n2/stdout.log', 5],
  ])('%s', async (name, count) => {
    const path = join(run, name);
    if (!existsSync(path)) return;
    const whole = readFileSync(path, 'utf8');
    const isTold = async (done: Damage, read: keyof typeof readers): Promise<void> => {
      const text = damaged(whole, done);
      writeFileSync(path, text);
      const found = await told<unknown>(() => readers[read](run), text);
      const isLost = name === 'history.jsonl' && linesOnly.includes(done.how);
      if (isLost && read === 'check' && (found === 'valid' || found === 'invalid'))
        throw new Error(`a run that lost something is ${found}; ${kept(text)}`);
    };
    try {
      await fuzz(count, [damage, reader], isTold);
    } finally {
      writeFileSync(path, whole);
    }
  });
});
