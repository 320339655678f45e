import { describe, expect, test } from 'vitest';
import { campaignOf } from '../../test/support/campaign.ts';
import { invalidRun, judgedRun } from '../../test/support/judged-run.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import type { TaskOutcome } from './workers/task.ts';
import { plannedRuns } from './campaign.ts';
import { campaignRowOf } from './row.ts';

const [run] = plannedRuns(campaignOf({ first: '7' }));
const judged = (verdict: VerdictFile): TaskOutcome => ({
  how: 'judged',
  verdict,
  cpuSeconds: 0.25,
  memoryMegabytes: 200,
  wallSeconds: 0.5,
});

describe('the row of a run', () => {
  test('has the verdict, the time taken and the replay command', () => {
    expect(campaignRowOf(run!, judged(judgedRun().verdict))).toEqual({
      cell: 'cell-1',
      seed: '7',
      verdict: 'valid',
      summary: 'every key has a linearization',
      counts: judgedRun().verdict.counts,
      cpuSeconds: 0.25,
      memoryMegabytes: 200,
      wallSeconds: 0.5,
      replay: expect.stringMatching(/^npx dsp test .*--seed 7$/) as string,
    });
  });

  test('names the checker and the finding of one that is not valid', () => {
    expect(campaignRowOf(run!, judged(invalidRun('key 3').verdict))).toMatchObject({
      verdict: 'invalid',
      kind: 'safety',
      checker: 'linearizable',
      finding: 'not-linearizable',
    });
  });

  test.each(['crashed', 'hung', 'failed'] as const)('is an error where it %s', (how) => {
    const row = campaignRowOf(run!, { how, message: 'no memory', wallSeconds: 3 });
    expect(row).toMatchObject({ verdict: 'error', errorCode: 'harness', wallSeconds: 3 });
    expect(row?.summary).toBe(`${how}: no memory`);
  });

  test('keeps the error code', () => {
    const verdict = judgedRun({ verdict: 'error', errorCode: 'environment' }).verdict;
    expect(campaignRowOf(run!, judged(verdict))).toMatchObject({ errorCode: 'environment' });
  });

  test('is undefined for an interrupted run, unless its history is invalid', () => {
    const interrupted = { interrupted: true };
    expect(campaignRowOf(run!, { how: 'stopped', message: '', wallSeconds: 0 })).toBeUndefined();
    expect(campaignRowOf(run!, judged(judgedRun(interrupted).verdict))).toBeUndefined();
    expect(campaignRowOf(run!, judged(invalidRun('key 3', interrupted).verdict))).toBeDefined();
  });
});
