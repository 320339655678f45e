/** `dsp show`: a run's verdict and findings, as they were judged. */
import { Flags } from '@oclif/core';
import { shortResult } from '../../report/text/short/result.ts';
import { DspCommand } from '../command.ts';
import { print, printJson, terminalColumns } from '../output.ts';
import { paint } from '../paint.ts';
import { namedRun } from '../results-folder.ts';
import { outFlag, runArgument } from '../run-argument.ts';
import { exitStatus } from '../../core/errors.ts';
import { showText } from '../../report/text/terminal.ts';
import { readJudgedRun } from '../../report/text/write-gate-files.ts';
import { summaries } from './summaries.ts';

export class Show extends DspCommand {
  static override summary = summaries.show;
  static override examples = ['dsp show', 'dsp show 42', 'dsp show results/latest --json'];
  static override args = { run: runArgument };
  static override flags = {
    json: Flags.boolean({ summary: 'print the verdict file' }),
    short: Flags.boolean({
      summary: 'print only the one-screen summary',
      exclusive: ['json'],
    }),
    out: outFlag,
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Show);
    const folder = await namedRun(args.run, flags);
    const run = readJudgedRun(folder);
    if (flags.json) printJson(run.verdict);
    else if (flags.short) print(shortResult(run, paint, {}, terminalColumns()));
    else print(showText(run, paint, terminalColumns()));
    return exitStatus.valid;
  }
}
