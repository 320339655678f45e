/** Damaged folders of campaigns: going on with one tells of the damage. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { campaignFiles, readCampaign } from '../../src/campaign/campaign-folder.ts';
import { campaignJunit } from '../../src/campaign/junit.ts';
import { campaignMarkdown } from '../../src/campaign/markdown.ts';
import { readRows } from '../../src/campaign/row-file.ts';
import { openTally } from '../../src/campaign/summary.ts';
import { campaignClosing } from '../../src/cli/campaign/closing.ts';
import { campaignOf, rowWith } from '../support/campaign.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz, told } from './fuzzing.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-fuzz-'));
afterAll(() => rmSync(folder, { recursive: true }));

const files: Readonly<Record<string, string>> = {
  [campaignFiles.campaign]: JSON.stringify(campaignOf({ cells: 2, seeds: 3 }), null, 2),
  [campaignFiles.rows]: [rowWith(), rowWith({ seed: '2', verdict: 'unknown', reason: 'torn' })]
    .map((row) => `${JSON.stringify(row)}\n`)
    .join(''),
};

/** All that `dsp campaign --resume` does but make runs. */
function resumed(): void {
  const campaign = readCampaign(folder);
  const tally = openTally(campaign);
  for (const row of readRows(folder)) tally.add(row);
  const summary = tally.summary();
  campaignClosing(summary, folder);
  campaignMarkdown(campaign, summary, folder);
  campaignJunit(summary, folder, '2.3.4');
}

test.each(Object.keys(files))('%s', async (name) => {
  await fuzz(300, [damage], async (done: Damage) => {
    for (const [each, text] of Object.entries(files)) writeFileSync(join(folder, each), text);
    const text = damaged(files[name]!, done);
    writeFileSync(join(folder, name), text);
    await told(resumed, text);
  });
});
