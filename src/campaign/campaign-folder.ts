/**
 * Creates and finds the folders of campaigns: `results/campaigns/<UTC time>-<seed>/`. Their files
 * and formats are documented in `docs/reference/run-files.md#campaign-files`.
 */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { usageError } from '../core/errors.ts';
import { readJson } from '../store/read-json.ts';
import { createIn, folderName } from '../store/run-folder.ts';
import type { CampaignSpec } from './campaign.ts';
import { campaignSchema } from './campaign-schema.ts';

export const campaignFiles = {
  campaign: 'campaign.json',
  rows: 'rows.jsonl',
  summary: 'summary.md',
  summaryData: 'summary.json',
  junit: 'junit.xml',
  runs: 'runs',
  coverage: 'coverage',
} as const;

const campaignsIn = (outFolder: string): string => join(outFolder, 'campaigns');

/**
 * Creates the folder of a new campaign and writes `campaign.json`. `startedAt` becomes part of the
 * folder's name.
 */
export function createCampaignFolder(
  outFolder: string,
  campaign: CampaignSpec,
  startedAt: Date,
): string {
  const folder = join(campaignsIn(outFolder), folderName(startedAt, campaign.seeds.first));
  createIn(outFolder, folder, () =>
    writeFileSync(join(folder, campaignFiles.campaign), `${JSON.stringify(campaign, null, 2)}\n`),
  );
  return folder;
}

export const readCampaign = (folder: string): CampaignSpec =>
  readJson(join(folder, campaignFiles.campaign), campaignSchema);

/**
 * Finds a campaign by its folder, the folder's name, or `latest`. Throws a usage error if there is
 * none.
 */
export function findCampaign(wanted: string, outFolder: string): string {
  if (existsSync(join(wanted, campaignFiles.campaign))) return wanted;
  const all = allCampaigns(outFolder);
  const found =
    wanted === 'latest' ? all.at(-1) : all.findLast((each) => matchesName(each, wanted));
  if (found !== undefined) return found;
  throw usageError(
    `--resume: no campaign ${wanted} in ${campaignsIn(outFolder)}`,
    all.length === 0 ? 'dsp campaign begins one' : `the newest is ${all.at(-1)}`,
  );
}

/** Whether `wanted` is the folder's whole name, or the seed at its end. */
const matchesName = (folder: string, wanted: string): boolean =>
  basename(folder) === wanted || basename(folder).endsWith(`-${wanted}`);

/** Lists the folders of all campaigns. The oldest is first, because names begin with the time. */
function allCampaigns(outFolder: string): string[] {
  const parent = campaignsIn(outFolder);
  if (!existsSync(parent)) return [];
  return readdirSync(parent)
    .toSorted()
    .map((name) => join(parent, name))
    .filter((folder) => existsSync(join(folder, campaignFiles.campaign)));
}
