/** `dsp list`: lists the available systems, workloads, nemeses and so on, or the recorded runs. */
import { Args, Flags } from '@oclif/core';
import type { CatalogueEntry } from '../catalogue.ts';
import { DspCommand } from '../command.ts';
import { listColumns, print, printJson } from '../output.ts';
import { outFlag } from '../run-argument.ts';
import { sections } from '../sections.ts';
import { optionRows } from '../option-rows.ts';
import { textTableLines } from '../table.ts';
import { loadConfig } from '../../config/load.ts';
import { exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class List extends DspCommand {
  static override summary = summaries.list;
  static override examples = [
    'dsp list',
    'dsp list bugs',
    'dsp list nemeses --json',
    'dsp list runs',
  ];
  static override args = {
    section: Args.string({
      options: [...sections, 'runs'],
      description: 'what to list [an overview; with --json, everything but runs]',
      ignoreStdin: true,
    }),
  };
  static override flags = {
    config: Flags.string({
      helpValue: 'dsp.config.ts',
      summary:
        'the configuration file; its systems are listed too [the one in the working folder, if any]',
    }),
    out: outFlag,
    json: Flags.boolean({ summary: 'print JSON' }),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(List);
    if (args.section === 'runs') {
      const { listRuns } = await import('../overview.ts');
      const { resultsFolder } = await import('../results-folder.ts');
      listRuns(await resultsFolder(flags), flags.json);
      return exitStatus.valid;
    }
    const { catalogue } = await import('../catalogue.ts');
    const { definitionsWith } = await import('../../run/plan/definitions.ts');
    const defined = definitionsWith(await loadConfig(flags.config, process.cwd()));
    const all = catalogue(defined);
    const wanted = sections.filter((name) => args.section === undefined || name === args.section);
    if (flags.json) {
      const listed = wanted.map((name) => [name, all[name]] as const);
      printJson(args.section === undefined ? Object.fromEntries(listed) : listed[0]![1]);
      return exitStatus.valid;
    }
    if (args.section === undefined) {
      const { catalogueSummary } = await import('../catalogue-summary.ts');
      print(catalogueSummary(defined, listColumns()));
      return exitStatus.valid;
    }
    const listed = all[wanted[0]!];
    const rows = listed.map((each) => [each.name, describe(each)]);
    print([args.section, ...textTableLines(rows, '  '), ...optionsOf(listed)]);
    return exitStatus.valid;
  }
}

function optionsOf(listed: readonly CatalogueEntry[]): string[] {
  const rows = optionRows(listed);
  return rows.length === 0
    ? []
    : ['', 'options (--option NAME=VALUE)', ...textTableLines(rows, '  ')];
}

const describe = (each: { description: string; shownUnder?: readonly string[] }): string =>
  each.shownUnder === undefined
    ? each.description
    : `${each.description} (shown by ${each.shownUnder.join(', ')})`;
