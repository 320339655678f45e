/** `dsp replay`: repeats a recorded run from its folder. */
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { detailsFlag } from '../details-flag.ts';
import { positiveNumber } from '../numbers.ts';
import { resultsFolder } from '../results-folder.ts';
import { outFlag, runArgument, runDefault } from '../run-argument.ts';
import { trustFlags } from '../trust-flags.ts';
import { summaries } from './summaries.ts';

export class Replay extends DspCommand {
  static override summary = summaries.replay;
  static override description =
    'Under --runtime sim the run repeats byte for byte; if it does not, the first line that differs is printed. ' +
    'Other runtimes repeat the operations and faults at their recorded times, but a failure that depends on timing may not recur: try it several times with --times. ' +
    'The plan of an earlier version runs as this version does, so its run may differ. ' +
    'Exits with the worst status of its runs, as dsp test does.';
  static override examples = [
    'dsp replay',
    'dsp replay 42',
    'dsp replay results/latest --times 10',
  ];
  static override args = { run: runArgument };
  static override flags = {
    times: Flags.string({ helpValue: '10', summary: 'how often to repeat the run [1]' }),
    search: Flags.boolean({
      summary: 'if the failure does not recur, search variations of the run for it',
      exclusive: ['times'],
    }),
    ...trustFlags,
    out: outFlag,
    json: Flags.boolean({ summary: 'print the verdict file (of several runs an array of them)' }),
    details: detailsFlag,
    quiet: Flags.boolean({ char: 'q', summary: 'no progress', exclusive: ['verbose'] }),
    verbose: Flags.boolean({ char: 'v', summary: 'print the run folder and the plan' }),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Replay);
    const times = positiveNumber('--times', flags.times ?? '1', { whole: true });
    const out = await resultsFolder(flags);
    const { recordedRun, runOfFinding } = await import('../recorded-run.ts');
    const { replayRecordedRun: replay } = await import('../replaying.ts');
    const { search, json, details, quiet, verbose } = flags;
    const whole = await recordedRun(args.run ?? runDefault, out, flags);
    const { run } = await runOfFinding(whole, undefined, flags);
    return replay(run, { times, out, search, json, details, quiet, verbose });
  }
}
