/**
 * Accumulates a campaign's code coverage in its `coverage` folder. Loaded only with `--coverage`.
 */
import { join } from 'node:path';
import { writeCoverageReports } from '../runtimes/coverage/reports.ts';
import type { FileCoverage } from '../runtimes/coverage/run-coverage.ts';
import {
  coverageSummary,
  type CoverageSummary,
  parsedFiles,
} from '../runtimes/coverage/summary.ts';
import { CoverageTotals } from '../runtimes/coverage/totals.ts';
import { campaignFiles } from './campaign-folder.ts';

export interface CampaignCoverage {
  addRun(run: number, files: readonly FileCoverage[]): void;
  /** Adds the coverage of the shard in this folder. */
  addShard(folder: string): void;
  /** Writes the reports. */
  finish(): CoverageSummary;
}

/** How often the totals are saved. A killed process loses the counts since the last save. */
const saveEveryMs = 5000;

export function openCoverage(campaignFolder: string): CampaignCoverage {
  const folder = join(campaignFolder, campaignFiles.coverage);
  const totals = new CoverageTotals();
  totals.addSaved(folder);
  let savedMs = performance.now();
  return {
    addRun(run, files) {
      totals.addRun(run, files);
      if (performance.now() - savedMs < saveEveryMs) return;
      totals.save(folder);
      savedMs = performance.now();
    },
    addShard: (shard) => totals.addSaved(join(shard, campaignFiles.coverage)),
    finish() {
      totals.save(folder);
      const files = parsedFiles(totals);
      if (files.length > 0) writeCoverageReports(files, folder);
      return coverageSummary(files, totals.runs);
    },
  };
}
