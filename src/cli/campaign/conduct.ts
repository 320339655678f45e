/**
 * Runs a campaign for the command line: shows its progress, handles signals, and prints the
 * summary.
 */
import { basename, dirname, resolve } from 'node:path';
import type { Campaign } from '../../campaign/campaign.ts';
import { campaignAnnotations } from '../../campaign/annotations.ts';
import { kindsOfRun } from '../../campaign/groups.ts';
import type { Policy } from '../../campaign/policy.ts';
import { runCampaign } from '../../campaign/run-campaign.ts';
import type { CampaignSummary, Counts } from '../../campaign/summary.ts';
import { describeCluster } from '../../core/model/cluster-size.ts';
import { DspError, exitStatus } from '../../core/errors.ts';
import { modeTraitsOf } from '../../core/model/mode-traits.ts';
import { secretOptionWarnings } from '../../run/recording/redaction.ts';
import { gateStatus } from '../gate-status.ts';
import { listenForInterruption } from '../interruption.ts';
import { print, printCommands, printJson, say } from '../output.ts';
import { updateIndex } from '../overview.ts';
import { progressView } from '../progress/view.ts';
import { statusOf } from '../verdict-status.ts';
import { campaignClosing } from './closing.ts';
import type { Origin } from './origin.ts';
import { manyRunsLine } from './progress.ts';
import { sizeLine, totalRuns } from './size.ts';

export interface ConductOptions {
  readonly folder: string;
  readonly origin: Origin;
  readonly stopAtFirst: boolean;
  readonly policy: Policy | undefined;
  readonly json: boolean;
  readonly quiet: boolean;
}

const progressMs = 500;

/** Resolves to the exit status of the worst run, including earlier runs of a resumed campaign. */
export async function conduct(campaign: Campaign, options: ConductOptions): Promise<number> {
  const warnings = campaign.cells.flatMap(({ plan }) => secretOptionWarnings(plan.options));
  say(Array.from(new Set(warnings), (line) => `warning: ${line}`));
  // Not in the title of the progress, which a terminal truncates and finally clears.
  if (!options.quiet) say(sizeLine(campaign));
  const { summary, interruptedBy, failure } = await followed(campaign, options);
  if (options.json) printJson(summary);
  else print(campaignClosing(summary, options.folder, options.origin.resumeFlags));
  if (!options.json && process.env['GITHUB_ACTIONS'] === 'true')
    printCommands(campaignAnnotations(summary));
  // A resumed campaign may have been copied out of its results folder.
  const parent = dirname(resolve(options.folder));
  if (basename(parent) === 'campaigns') updateIndex(dirname(parent));
  const status = summary.gate === undefined ? statusOf(summary) : gateStatus(summary.gate);
  if (failure !== undefined) {
    // A violation takes precedence over an error, as among the rows.
    if (status !== exitStatus.invalid) throw failure;
    say(`dsp: ${failure.message}`);
  }
  return interruptedBy ?? status;
}

interface Ending {
  readonly summary: CampaignSummary;
  readonly interruptedBy: number | undefined;
  /** Why the origin gave up. The rows up to then are still summarized. */
  readonly failure: DspError | undefined;
}

async function followed(campaign: Campaign, options: ConductOptions): Promise<Ending> {
  await using view = progressView(titleOf(campaign, options), options.quiet, manyRunsLine);
  using interruption = listenForInterruption((first) => view.note(first ? onFirst : onSecond));
  const beganMs = performance.now();
  const planned = totalRuns(campaign);
  const seen = new Set<string>();
  let madeNow = 0;
  let active: number | undefined;
  let failure: DspError | undefined;
  let now: Pick<Counts, 'runs' | 'valid'> = { runs: 0, valid: 0 };
  const tell = (): void =>
    view.update({
      step: 'runs',
      elapsedSeconds: (performance.now() - beganMs) / 1000,
      made: now.runs,
      madeNow,
      planned,
      failed: now.runs - now.valid,
      active,
    });
  const timer = setInterval(tell, progressMs);
  try {
    const summary = await runCampaign(campaign, {
      ...options,
      source: (work) =>
        options.origin.source(work).catch((thrown: unknown) => {
          if (!(thrown instanceof DspError)) throw thrown;
          failure = thrown;
        }),
      onActive: (runs) => void (active = runs),
      onTally: (counts) => void (now = counts),
      onRow(row) {
        madeNow += 1;
        for (const { fingerprint } of kindsOfRun(row)) {
          if (!seen.has(fingerprint))
            view.note(`found ${fingerprint} · ${row.cell} · seed ${row.seed}`);
          seen.add(fingerprint);
        }
      },
      onNote: (line) => view.note(line),
      signal: interruption.graceful,
      stopNow: interruption.now,
    });
    return { summary, interruptedBy: interruption.status, failure };
  } finally {
    clearInterval(timer);
  }
}

const onFirst = 'interrupted: no new runs will start; press Ctrl-C again to abort';
const onSecond = 'stopping at once';

/** Begins with the seed, so that it is visible even if the campaign is interrupted. */
function titleOf(campaign: Campaign, { origin, folder }: ConductOptions): string {
  const { cells, seeds } = campaign;
  const { plan } = cells[0]!;
  return [
    `seed ${seeds.first}`,
    `${describeCluster(plan)}, ${modeTraitsOf(plan).hasTimeLimit ? `${plan.timeLimitSeconds} s` : 'no time limit'}, ${plan.runtime}, ${origin.name}`,
    folder,
  ].join(' · ');
}
