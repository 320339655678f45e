/** Reads one run or campaign for the overview. A damaged one is listed as `unreadable`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readCampaign } from '../campaign-folder.ts';
import { failureKindsOf } from '../fingerprint.ts';
import { groupLine, isSweepStop } from '../groups.ts';
import { readRows } from '../row-file.ts';
import { openTally } from '../summary.ts';
import { describeCluster } from '../../core/model/cluster-size.ts';
import { messageOf } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { faultNamesOf, modeTraitsOf } from '../../core/model/mode-traits.ts';
import { readPlan, readVerdict } from '../../store/read-run.ts';
import { hasVerdict, runFiles } from '../../store/run-folder.ts';
import type { ListedCampaign, ListedRun } from './model.ts';

export type Content<T> = Omit<T, 'folder' | 'stamp' | 'started'>;

const summaryLengthMax = 300;

export function runEntry(path: string): Content<ListedRun> {
  const base = { fingerprints: [], hasReport: existsSync(join(path, runFiles.report)) };
  try {
    const plan = readPlan(path);
    const { system, workload, seed } = plan;
    const nemeses = faultNamesOf(plan);
    const planned = { ...base, system, workload, nemeses, seed, facts: factsOf(plan) };
    if (!hasVerdict(path))
      return { ...planned, verdict: 'unfinished', summary: 'in progress, or it was killed' };
    const file = readVerdict(path);
    return {
      ...planned,
      verdict: file.verdict,
      summary: shortened(file.summary, summaryLengthMax),
      fingerprints: failureKindsOf(file)
        .filter((kind) => !isSweepStop(kind, file))
        .map(({ fingerprint }) => fingerprint),
      facts: { ...planned.facts, ...file.counts, dsp: file.versions.dsp, repeat: file.replay },
    };
  } catch (thrown) {
    return { ...base, ...unreadable(thrown), system: '', workload: '', nemeses: [], facts: {} };
  }
}

const factsOf = (plan: Plan): ListedRun['facts'] => ({
  runtime: plan.runtime,
  nodes: plan.roles === undefined ? plan.nodes : describeCluster(plan),
  ...modeTraitsOf(plan).loadFacts(),
  bugs: plan.bugs.join(', '),
  options: Object.entries(plan.options)
    .map((pair) => pair.join('='))
    .join(', '),
});

/** Recomputes the totals from the rows, because a campaign that was killed has no summary. */
export function campaignEntry(path: string): Content<ListedCampaign> {
  try {
    const campaign = readCampaign(path);
    const tally = openTally(campaign);
    for (const row of readRows(path)) tally.add(row);
    const { verdict, summary, seed, cells, groups } = tally.summary();
    const matrix = cells.map((cellSummary) => {
      const { groups: _, ...cell } = cellSummary;
      const { system, workload, nemeses } = campaign.cells.find(
        ({ name }) => name === cell.name,
      )!.plan;
      return Object.assign(cell, {
        row: `${system}, ${workload}`,
        column: nemeses.join(', ') || 'none',
      });
    });
    const { dsp } = campaign;
    return { verdict, summary, seed, dsp, cells: matrix, groups: groups.map(groupLine) };
  } catch (thrown) {
    return { ...unreadable(thrown), cells: [], groups: [] };
  }
}

const unreadable = (thrown: unknown) =>
  ({
    verdict: 'unreadable',
    summary: shortened(messageOf(thrown), summaryLengthMax),
    seed: '',
  }) as const;
