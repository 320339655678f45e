/** Finds the runs and campaigns of a results folder, and reads only those that have changed. */
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { campaignFiles } from '../campaign-folder.ts';
import { runFiles } from '../../store/run-folder.ts';
import { campaignEntry, runEntry, type Content } from './entries.ts';
import type { Listed, Overview } from './model.ts';

export function scan(outFolder: string, earlier: Overview | undefined): Overview {
  const below = (folder: string): string[] =>
    foldersIn(join(outFolder, folder)).map((name) => join(folder, name));
  /** A folder counts only if it has the first of `files`. */
  function listed<T extends Listed>(
    folders: readonly string[],
    files: readonly string[],
    read: (path: string) => Content<T>,
    before: readonly T[] = [],
  ): T[] {
    const cached = new Map(before.map((each) => [each.folder, each]));
    const all: T[] = [];
    for (const folder of folders) {
      const path = join(outFolder, folder);
      const stamps = files.map((file) => stampOf(`${path}/${file}`));
      if (stamps[0] === '') continue;
      const stamp = stamps.join();
      const old = cached.get(folder);
      all.push(
        old?.stamp === stamp
          ? old
          : ({ folder, stamp, started: startOf(folder), ...read(path) } as T),
      );
    }
    return all.toSorted((a, b) => (basename(a.folder) < basename(b.folder) ? -1 : 1));
  }
  const campaigns = below('campaigns');
  const roots = ['.', ...campaigns.map((folder) => join(folder, campaignFiles.runs))];
  return {
    runs: listed(roots.flatMap(below).flatMap(below), ofRun, runEntry, earlier?.runs),
    campaigns: listed(campaigns, ofCampaign, campaignEntry, earlier?.campaigns),
  };
}

const ofRun = [runFiles.plan, runFiles.verdict, runFiles.report];
const ofCampaign = [campaignFiles.campaign, campaignFiles.rows];

/** Links such as `latest` are left out. Another dsp may remove a folder at any moment. */
function foldersIn(path: string): string[] {
  try {
    const entries = readdirSync(path, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  } catch {
    return [];
  }
}

/** Empty for a file that is missing or in another user's folder. */
function stampOf(path: string): string {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats?.isFile() ? `${stats.size}@${Math.round(stats.mtimeMs)}` : '';
  } catch {
    return '';
  }
}

function startOf(folder: string): string {
  const parts = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)/.exec(basename(folder));
  return parts === null ? '' : `${parts.slice(1, 4).join('-')} ${parts.slice(4).join(':')}`;
}
