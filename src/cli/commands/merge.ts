/** `dsp merge`: makes one run of the shards of a sweep, and reports it as `dsp test` would. */
import { Args, Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { detailsFlag } from '../details-flag.ts';
import { gateFlags } from '../gate-flags.ts';
import { usageError } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class MergeCommand extends DspCommand {
  static override summary = summaries.merge;
  static override description =
    'It finds the runs of dsp sweep --shard below the folders, and leaves them unchanged. A missing shard makes the verdict unknown. ' +
    'Exits with 0 valid, 1 invalid, 2 unknown, 64 usage, 65 a damaged run, 69 environment, 70 harness.';
  static override usage = 'merge FOLDER... [FLAGS]';
  static override examples = ['dsp merge artifacts', 'dsp merge shard-1 shard-2 --known known.txt'];
  static override strict = false;
  static override args = {
    folder: Args.string({
      description: "a shard's folder, or any folder above it",
      ignoreStdin: true,
    }),
  };
  static override flags = {
    out: Flags.string({
      helpValue: 'results',
      summary: 'the results folder for the merged run [results]',
    }),
    ...gateFlags,
    json: Flags.boolean({ summary: 'print the merged verdict file' }),
    details: detailsFlag,
  };

  override async run(): Promise<number> {
    const { argv, flags } = await this.parse(MergeCommand);
    if (argv.length === 0) throw usageError('FOLDER is missing', 'for example dsp merge artifacts');
    const { mergeShards } = await import('../shards/merge-shards.ts');
    const { policyOf } = await import('../policy.ts');
    const { resultsFolder } = await import('../results-folder.ts');
    const policy = policyOf(flags);
    return mergeShards(argv as string[], {
      out: await resultsFolder(flags),
      policy,
      json: flags.json,
      details: flags.details,
    });
  }
}
