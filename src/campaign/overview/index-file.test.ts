import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { campaignOf, rowWith } from '../../../test/support/campaign.ts';
import { hostileTexts, invalidRun, judgedRun } from '../../../test/support/judged-run.ts';
import { createCampaignFolder } from '../campaign-folder.ts';
import { createRunFolder, writeVerdict } from '../../store/run-folder.ts';
import { readOverview, writeIndex } from './index-file.ts';
import { overviewIn } from './render.ts';

let out: string;
beforeEach(() => void (out = mkdtempSync(join(tmpdir(), 'dsp-index-'))));
afterEach(() => rmSync(out, { recursive: true }));

const newRun = (): string => createRunFolder(out, judgedRun().plan, new Date(0));
function written(): string {
  writeIndex(out);
  return readFileSync(join(out, 'index.html'), 'utf8');
}
const verdicts = () => overviewIn(written())?.runs.map(({ verdict }) => verdict);

test('follows a run that ends, is damaged and is removed', () => {
  const run = newRun();
  expect(verdicts()).toEqual(['unfinished']);
  writeVerdict(run, judgedRun().verdict);
  expect(verdicts()).toEqual(['valid']);
  writeFileSync(join(run, 'verdict.json'), '{');
  expect(verdicts()).toEqual(['unreadable']);
  rmSync(run, { recursive: true });
  expect(verdicts()).toEqual([]);
});

test.each(['', '<!doctype html>\n<h1>mine</h1>'])('keeps a foreign index.html: %j', (text) => {
  writeFileSync(join(out, 'index.html'), text);
  expect(written()).toBe(text);
});

test('ignores cached data that was tampered with', () => {
  newRun();
  writeFileSync(join(out, 'index.html'), written().replace('"unfinished"', '"valid"'));
  expect(verdicts()).toEqual(['unfinished']);
});

test('counts the rows of a campaign in progress without changing them', () => {
  const path = join(createCampaignFolder(out, campaignOf({ seeds: 2 }), new Date(0)), 'rows.jsonl');
  const rows = `${JSON.stringify(rowWith())}\n{"cell`;
  writeFileSync(path, rows);
  expect(readOverview(out).campaigns).toMatchObject([{ cells: [{ valid: 1, planned: 2 }] }]);
  expect(readFileSync(path, 'utf8')).toBe(rows);
});

test.each(hostileTexts)('a summary stays text: %j', (text) => {
  writeVerdict(newRun(), invalidRun(text).verdict);
  expect(written()).not.toMatch(/<img|<b>|\u202e/);
  expect(verdicts()).toEqual(['invalid']);
});
