/**
 * What released versions recorded opens today: every command that reads runs or campaigns takes
 * theirs, and judges them as they were judged then.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Report } from '../../src/report/model.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp } from '../support/dsp.ts';
import { releases, runsOf, unpackReleased } from '../support/released.ts';

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-released-'));
  await unpackReleased(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const verdictOf = (run: string) => {
  const { verdict, kind } = JSON.parse(
    readFileSync(join(run, 'verdict.json'), 'utf8'),
  ) as VerdictFile;
  return kind === undefined ? { file: run, verdict } : { file: run, verdict, kind };
};

/** A report has a notice for each file that it could not read to its end. */
function noticesOf(run: string): readonly string[] {
  const page = readFileSync(join(run, 'report.html'), 'utf8');
  const data = /id="report-data">([^<]+)</.exec(page)![1]!;
  return (JSON.parse(data) as Report).notices;
}

describe.each(releases)('of %s', (release) => {
  test('all runs get the verdict that they got then', async () => {
    const runs = runsOf(folder, release);
    expect(runs.length).toBeGreaterThan(0);
    const { stdout } = await dsp(['check', ...runs, '--json']);
    expect(JSON.parse(stdout)).toMatchObject(runs.map(verdictOf));
  });

  test('all runs are shown, and have a report that leaves nothing out', async () => {
    for (const run of runsOf(folder, release)) {
      expect((await dsp(['show', run])).stdout).toContain(verdictOf(run).verdict);
      const { exitCode, stderr } = await dsp(['report', run]);
      expect({ run, exitCode, stderr }).toEqual({ run, exitCode: 0, stderr: '' });
      expect({ run, notices: noticesOf(run) }).toEqual({ run, notices: [] });
    }
  });

  test('a damaged history gives the report a notice', async () => {
    const copy = join(folder, `damaged-${release}`);
    cpSync(runsOf(folder, release)[0]!, copy, { recursive: true });
    const history = join(copy, 'history.jsonl');
    writeFileSync(history, readFileSync(history, 'utf8').split('\n').with(5, '{').join('\n'));
    await dsp(['report', copy]);
    expect(noticesOf(copy)).toEqual([expect.stringContaining('history')]);
  });

  test('resumes a campaign', async () => {
    const campaign = join(folder, release, 'campaign');
    if (!existsSync(campaign)) return;
    const rows = join(campaign, 'rows.jsonl');
    const lines = readFileSync(rows, 'utf8').trimEnd().split('\n');
    writeFileSync(rows, lines.slice(1).join('\n') + '\n');
    const { stdout } = await dsp(['campaign', '--resume', campaign, '--json']);
    expect(JSON.parse(stdout)).toMatchObject({
      complete: true,
      runs: lines.length,
      valid: lines.length,
    });
  });
});
