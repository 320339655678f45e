/** Runs a plain campaign on a checkout, until its first failure or the end of a budget. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { CampaignRow } from '../../src/campaign/row.ts';
import type { Mutant } from './draw.ts';

export interface Result {
  /** `unknown` fails a campaign too, but may not be due to the mutant: see `isValid`. */
  readonly outcome: 'invalid' | 'error' | 'unknown' | 'survived';
  readonly runs: number;
  /** Of the runs, without the start of dsp. */
  readonly cpuSeconds: number;
  readonly why: string;
  readonly replay?: string;
}

const serviceLoad = '--concurrency 20 --fault-seconds 1-1.5 --calm-seconds 2-4 --time-limit 5';

export async function campaignOn(
  root: string,
  target: Mutant['target'],
  budgetSeconds: number,
): Promise<Result> {
  const out = join(root, 'out');
  rmSync(out, { recursive: true, force: true });
  const own =
    'system' in target
      ? `--system ${target.system} --run-seconds-max 20`
      : `--option fixed=true ${serviceLoad} --run-seconds-max 90`;
  const flags = `${own} --runtime sim --nemesis all --seed 1 --seeds 1000 --workers 1 --keep none --stop-at-first --fail-on invalid --quiet`;
  const dsp = execa(
    process.execPath,
    [join(root, 'bin/dsp.js'), 'campaign', ...flags.split(' '), '--out', out],
    { cwd: folderOf(root, target), reject: false },
  );
  const watch = setInterval(() => {
    if (secondsOf(rowsIn(out)) >= budgetSeconds) dsp.kill('SIGINT');
  }, 250);
  const { stderr } = await dsp.finally(() => clearInterval(watch));
  const all = rowsIn(out);
  if (all.length === 0)
    return { outcome: 'error', runs: 0, cpuSeconds: 0, why: stderr.split('\n')[0]! };
  const rows = all.filter((_, at) => at === 0 || secondsOf(all.slice(0, at + 1)) <= budgetSeconds);
  const failed =
    rows.find(({ verdict }) => verdict === 'invalid' || verdict === 'error') ??
    rows.find(({ verdict }) => verdict === 'unknown');
  const spent = { runs: rows.length, cpuSeconds: Number(secondsOf(rows).toFixed(1)) };
  if (failed === undefined) return { outcome: 'survived', ...spent, why: '' };
  const outcome = failed.verdict as Result['outcome'];
  return { outcome, ...spent, why: failed.summary.slice(0, 200), replay: failed.replay };
}

/** Whether the run of this replay command is valid. */
export async function isValid(
  root: string,
  target: Mutant['target'],
  replay: string,
): Promise<boolean> {
  const words = [...replay.split(' ').slice('npx dsp'.split(' ').length), '--no-shrink'];
  const { exitCode } = await execa(
    process.execPath,
    [join(root, 'bin/dsp.js'), ...words, '--out', join(root, 'out')],
    { cwd: folderOf(root, target), reject: false },
  );
  return exitCode === 0;
}

const folderOf = (root: string, target: Mutant['target']): string =>
  'service' in target ? join(root, target.service) : root;

const secondsOf = (rows: readonly CampaignRow[]): number =>
  rows.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);

const rowsIn = (out: string): CampaignRow[] =>
  globSync(join(out, 'campaigns/*/rows.jsonl'))
    .flatMap((path) => readFileSync(path, 'utf8').split('\n').slice(0, -1))
    .map((line) => JSON.parse(line) as CampaignRow);
