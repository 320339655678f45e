/** `dsp report`: renders a run's report, again or for the first time, and prints where it is. */
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { print } from '../output.ts';
import { namedRun } from '../results-folder.ts';
import { outFlag, runArgument } from '../run-argument.ts';
import { exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class Report extends DspCommand {
  static override summary = summaries.report;
  static override examples = ['dsp report', 'dsp report 42'];
  static override args = { run: runArgument };
  static override flags = {
    out: outFlag,
    known: Flags.string({
      helpValue: 'known.txt',
      summary: 'fingerprints of known failures, which pass in junit.xml',
    }),
    'fail-on': Flags.string({
      helpValue: 'invalid',
      summary: 'the verdicts that fail in junit.xml [invalid,unknown]',
    }),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Report);
    const { renderReport } = await import('../../report/render.ts');
    const { writeGateFiles } = await import('../../report/text/write-gate-files.ts');
    const { junitGate } = await import('../../campaign/policy.ts');
    const { policyOf } = await import('../policy.ts');
    const folder = await namedRun(args.run, flags);
    writeGateFiles(folder, junitGate(policyOf(flags)));
    print(await renderReport(folder));
    return exitStatus.valid;
  }
}
