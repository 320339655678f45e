/** `dsp shrink`: finds a smaller run that fails like a recorded one. */
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { detailsFlag } from '../details-flag.ts';
import { positiveNumber } from '../numbers.ts';
import { resultsFolder } from '../results-folder.ts';
import { outFlag, runArgument, runDefault } from '../run-argument.ts';
import { trustFlags } from '../trust-flags.ts';
import { summaries } from './summaries.ts';

export class Shrink extends DspCommand {
  static override summary = summaries.shrink;
  static override description =
    'For a cluster of processes or containers, finds the steps that cause a finding, writes them as a scenario.ts, and measures how often that fails. ' +
    'For other runs, removes faults, operations, nodes and seconds as long as the run still has a finding of the same type. ' +
    'The smallest run gets a folder like any other, with a regression.test.ts for your own test suite. ' +
    'An exploration is reduced to the request or pair of its first finding. ' +
    'Ctrl-C ends the search and keeps the smallest run so far. Exits as dsp test does: with 1 if the smaller run is invalid.';
  static override examples = [
    'dsp shrink',
    'dsp shrink 42',
    'dsp shrink results/latest --trials 5',
  ];
  static override args = { run: runArgument };
  static override flags = {
    'budget-seconds': Flags.string({
      helpValue: '60',
      summary: 'overall time limit [120 under sim, else 900]',
    }),
    trials: Flags.string({
      helpValue: '5',
      summary: 'how often the search may try a candidate; under sim always 1 [3]',
    }),
    finding: Flags.string({
      helpValue: '2',
      summary: 'the violation to keep: its number, type, title or step [the most severe]',
    }),
    jobs: Flags.string({
      helpValue: '2',
      summary: 'how many real clusters may run at once [as many as idle cores allow]',
    }),
    ...trustFlags,
    out: outFlag,
    json: Flags.boolean({ summary: "print the smaller run's verdict file" }),
    details: detailsFlag,
    quiet: Flags.boolean({ char: 'q', summary: 'no progress' }),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Shrink);
    const seconds = flags['budget-seconds'];
    const budgetSeconds =
      seconds === undefined
        ? undefined
        : positiveNumber('--budget-seconds', seconds, { whole: false });
    const trials = positiveNumber('--trials', flags.trials ?? '3', { whole: true });
    const jobs =
      flags.jobs === undefined ? undefined : positiveNumber('--jobs', flags.jobs, { whole: true });
    const out = await resultsFolder(flags);
    const { recordedRun, runOfFinding } = await import('../recorded-run.ts');
    const { shrinkRecorded } = await import('../shrinking.ts');
    const { json, details, quiet } = flags;
    const whole = await recordedRun(args.run ?? runDefault, out, flags);
    const { run, finding } = await runOfFinding(whole, flags.finding, flags);
    return shrinkRecorded(run, { budgetSeconds, trials, finding, jobs, out, json, details, quiet });
  }
}
