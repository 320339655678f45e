/**
 * Formats a campaign's assertion and code coverage, and what no run reached, for the terminal and
 * `summary.md`.
 */
import { join } from 'node:path';
import { grouped } from '../core/text/numbers.ts';
import type { CoverageSummary, Share } from '../runtimes/coverage/summary.ts';
import { campaignFiles } from './campaign-folder.ts';
import type { GoalsSummary } from './goals.ts';
import type { CampaignSummary } from './summary.ts';

/** Each list has at most `listedMax` items. */
export const reachLines = (
  { goals, coverage }: CampaignSummary,
  folder: string,
  listedMax: number,
): string[] => [
  ...(goals === undefined ? [] : goalLines(goals, listedMax)),
  ...(coverage === undefined ? [] : coverageLines(coverage, folder, listedMax)),
];

const goalLines = ({ met, unmet }: GoalsSummary, listedMax: number): string[] => [
  `assertions: ${met} of ${met + unmet.length} that should hold at least once did`,
  ...list(
    'not in any run',
    unmet.map(({ kind, message, place }) => `${kind} "${message}"${place ? `  ${place}` : ''}`),
    listedMax,
  ),
];

function coverageLines(coverage: CoverageSummary, folder: string, listedMax: number): string[] {
  const { runs, files, statements, branches, functions, handlers, notEntered, growth } = coverage;
  if (files === 0)
    return ['coverage: none; it is counted in the JavaScript and TypeScript of Node.js programs'];
  const shares = Object.entries({ statements, branches, functions, 'error handlers': handlers });
  const steps = growth.map((step) => `${grouped(step.entered)} by run ${grouped(step.runs)}`);
  const ofKind = (wanted: string): string[] =>
    notEntered.filter(({ kind }) => kind === wanted).map(({ place, code }) => `${place}  ${code}`);
  return [
    `coverage of ${grouped(runs)} ${runs === 1 ? 'run' : 'runs'}: ${shares.map(shareText).join(', ')}`,
    `  statements and branches entered: ${steps.join(', ')}; later runs added none`,
    ...list('error handlers that no run entered', ofKind('error handler'), listedMax),
    ...list('branches that no run entered', ofKind('branch'), listedMax),
    ...list('functions that no run called', ofKind('function'), listedMax),
    `  ${join(folder, campaignFiles.coverage, 'index.html')}`,
  ];
}

const shareText = ([label, { entered, of }]: readonly [string, Share]): string =>
  `${grouped(entered)} of ${grouped(of)} ${label}`;

function list(title: string, items: readonly string[], listedMax: number): string[] {
  if (items.length === 0) return [];
  const omitted = items.length - listedMax;
  const more = omitted > 0 ? [`and ${grouped(omitted)} more in ${campaignFiles.summaryData}`] : [];
  return [`  ${title}:`, ...[...items.slice(0, listedMax), ...more].map((item) => `    ${item}`)];
}
