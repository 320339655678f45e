/** A set of a campaign's runs, by their numbers. It takes one bit for each planned run. */
import { runNumbers, runsInMatrix, type CampaignSpec } from './campaign.ts';

export interface RunSet {
  /** False if the set already had the run. */
  add(run: number): boolean;
  /** The planned runs that are not in the set, in order. */
  missing(): Generator<number, void>;
}

export function openRunSet(campaign: CampaignSpec): RunSet {
  const bits = new Uint8Array(Math.ceil(runsInMatrix(campaign) / 8));
  const has = (run: number): boolean => (bits[Math.floor(run / 8)]! & (1 << (run % 8))) !== 0;
  return {
    add(run) {
      if (has(run)) return false;
      bits[Math.floor(run / 8)]! |= 1 << (run % 8);
      return true;
    },
    *missing() {
      for (const run of runNumbers(campaign)) if (!has(run)) yield run;
    },
  };
}
