/**
 * What released versions recorded opens today: every command that reads runs or campaigns takes
 * theirs, and judges them as they were judged then.
 */
import {
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { campaignEntry } from '../../src/campaign/overview/entries.ts';
import { choicesOf } from '../../src/campaign/search/choice.ts';
import { pairsIn } from '../../src/campaign/search/coverage.ts';
import { readNights } from '../../src/campaign/search/nights.ts';
import type { Report } from '../../src/report/model.ts';
import { judgeRun } from '../../src/run/verdict/judge.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp } from '../support/dsp.ts';
import { releases, runsOf, unpackReleased } from '../support/released.ts';

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-released-'));
  await unpackReleased(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The file as it was written, without what today's reader does to it. */
const recordedOf = (run: string) =>
  JSON.parse(readFileSync(join(run, 'verdict.json'), 'utf8')) as VerdictFile;

const verdictOf = (run: string) => {
  const { verdict, kind } = recordedOf(run);
  return kind === undefined ? { file: run, verdict } : { file: run, verdict, kind };
};

const stepsOf = ({ sweep = [] }: VerdictFile): string[] =>
  sweep.map(({ id, outcome }) => `${id} ${outcome}`);

/**
 * A report has a notice for each file that it could not read to its end. That a database stood in
 * for another is a fact of the run.
 */
function noticesOf(run: string): readonly string[] {
  const page = readFileSync(join(run, 'report.html'), 'utf8');
  const data = /id="report-data">([^<]+)</.exec(page)![1]!;
  return (JSON.parse(data) as Report).notices.filter((each) => !each.includes('stands in for'));
}

/** The quick run leaves out the archives of 0.1.0. */
const beforeVersion1 = new Set(['0ebc92a', '190364794', '53c0f23']);

for (const release of releases)
  describe(`of ${release}`, { tags: beforeVersion1.has(release) ? ['full'] : [] }, () => {
    test('all runs get the verdict that they got then', async () => {
      const runs = runsOf(folder, release);
      expect(runs.length).toBeGreaterThan(0);
      const { stdout } = await dsp(['check', ...runs, '--json']);
      expect(JSON.parse(stdout)).toMatchObject(runs.map(verdictOf));
    });

    test('all sweeps have the steps that they had then', async () => {
      for (const run of runsOf(folder, release)) {
        const steps = stepsOf(recordedOf(run));
        if (steps.length > 0) expect(stepsOf(await judgeRun(run)), run).toEqual(steps);
      }
    });

    test('all runs are shown, and have a report that leaves nothing out', async () => {
      for (const run of runsOf(folder, release)) {
        expect((await dsp(['show', run])).stdout).toContain(verdictOf(run).verdict);
        const { exitCode, stderr } = await dsp(['report', run]);
        expect({ run, exitCode, stderr }).toEqual({ run, exitCode: 0, stderr: '' });
        expect({ run, notices: noticesOf(run) }).toEqual({ run, notices: [] });
      }
    });

    test('a damaged history gives the report a notice', { tags: 'full' }, async () => {
      const copy = join(folder, `damaged-${release}`);
      cpSync(runsOf(folder, release)[0]!, copy, { recursive: true });
      // The report of a sweep reads the history of the cluster that failed.
      for (const history of globSync(join(copy, '**/history.jsonl')))
        writeFileSync(history, readFileSync(history, 'utf8').split('\n').with(5, '{').join('\n'));
      await dsp(['report', copy]);
      expect(noticesOf(copy)).toEqual([expect.stringContaining('history')]);
    });

    test('a campaign opens and resumes', async () => {
      const campaign = join(folder, release, 'campaign');
      if (!existsSync(campaign)) return;
      const summary = readFileSync(join(campaign, 'summary.json'), 'utf8');
      const { verdict, runs, valid, invalid } = JSON.parse(summary) as Record<string, unknown>;
      expect(campaignEntry(campaign)).toMatchObject({ verdict });
      const rows = join(campaign, 'rows.jsonl');
      writeFileSync(rows, readFileSync(rows, 'utf8').replace(/.*\n/, ''));
      const { stdout } = await dsp(['campaign', '--resume', campaign, '--json']);
      expect(JSON.parse(stdout)).toMatchObject({ complete: true, runs, valid, invalid });
    });
  });

test('the overview lists every run with its verdict', async () => {
  const { stdout } = await dsp(['list', 'runs', '--out', folder, '--json']);
  const listed = JSON.parse(stdout) as { folder: string; verdict: string }[];
  const verdicts = Object.fromEntries(listed.map((run) => [run.folder, run.verdict]));
  const runs = releases.flatMap((release) => runsOf(folder, release));
  expect(verdicts).toEqual(Object.fromEntries(runs.map((run) => [run, verdictOf(run).verdict])));
});

test("a search's file of nights is read", () => {
  const path = join(folder, '293492a9e/search-invalid/nights-replicated-log.json');
  const [pair] = pairsIn([...choicesOf('clients', [1]), ...choicesOf('fault', ['kill'])]);
  expect(readNights(path, 'replicated-log')).toEqual({
    nights: 2,
    steps: ['pause:all'],
    pairs: new Map([[pair, 1]]),
  });
});
