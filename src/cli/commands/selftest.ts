/** `dsp selftest`: checks that dsp finds every planted bug, and reports none in correct systems. */
import { Flags } from '@oclif/core';
import { poolFlags, settingFlagsWithout } from '../campaign/flags.ts';
import { DspCommand } from '../command.ts';
import { patternFlag } from '../pattern-flag.ts';
import { summaries } from './summaries.ts';

export class Selftest extends DspCommand {
  static override summary = summaries.selftest;
  static override description =
    'Runs each planted bug under each nemesis that should reveal it, seed after seed until it is found, and each correct system under ' +
    'each nemesis and all together. Exits with 0 if every bug is found and every correct run is valid, 1 otherwise.';
  static override usage = 'selftest [FLAGS]';
  static override examples = [
    'dsp selftest',
    'dsp selftest --seeds 1000 --right-seeds 100',
    'dsp selftest --pattern high-water-mark --right-seeds 0',
    'dsp selftest --bug quorum/half-is-enough --right-seeds 0',
  ];
  static override flags = {
    pattern: patternFlag('only the planted bugs of this pattern (dsp list patterns)'),
    seeds: Flags.string({
      helpValue: '1000',
      summary: 'maximum number of seeds to try for each bug and nemesis [200]',
    }),
    'right-seeds': Flags.string({
      helpValue: '100',
      summary: 'number of seeds for each correct system and nemesis, 0 for none [5]',
    }),
    'stop-at-first': Flags.boolean({ summary: 'once a bug is found, skip its other nemeses' }),
    'seeds-file': Flags.string({
      helpValue: 'FILE',
      summary: 'try the seeds in this file first, and record there the seed that finds each bug',
    }),
    ...settingFlagsWithout('system', 'nemesis', 'out'),
    runtime: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'sim',
      summary: 'where nodes run: process, docker or sim [sim]',
    }),
    seed: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: '1',
      summary: 'the first seed [1]',
    }),
    ...poolFlags,
    json: Flags.boolean({ summary: 'print JSON' }),
    quiet: Flags.boolean({ char: 'q', summary: 'no progress' }),
  };

  override async run(): Promise<number> {
    const { flags } = await this.parse(Selftest);
    const { openSelftest, runSelftestCommand: conductSelftest } =
      await import('../campaign/selftest.ts');
    const { config, seeds, workers, json, quiet } = flags;
    const rightSeeds = flags['right-seeds'];
    const seedsFile = flags['seeds-file'];
    const opened = await openSelftest(flags, { config, seeds, rightSeeds, workers, seedsFile });
    return conductSelftest(opened, { json, quiet, stopAtFirst: flags['stop-at-first'] });
  }
}
