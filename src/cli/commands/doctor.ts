/** `dsp doctor`: checks which features work on this machine, and suggests how to fix the others. */
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { listColumns, print, printJson } from '../output.ts';
import { paint } from '../paint.ts';
import { wrappedTable } from '../table.ts';
import { commandLoadOf } from '../../core/model/command-load.ts';
import { exitStatus } from '../../core/errors.ts';
import type { Diagnosis } from '../doctor/doctor.ts';
import { summaries } from './summaries.ts';

const colours = { ok: 'green', warn: 'yellow', fail: 'red' } as const;

export class Doctor extends DspCommand {
  static override summary = summaries.doctor;
  static override examples = ['dsp doctor', 'dsp doctor --json'];
  static override flags = {
    json: Flags.boolean({ summary: 'print JSON' }),
    out: Flags.string({
      helpValue: 'results',
      summary: 'where run folders are written [results]',
    }),
  };

  override async run(): Promise<number> {
    const { flags } = await this.parse(Doctor);
    const { examine } = await import('../doctor/doctor.ts');
    const { resolveConfig } = await import('../../config/resolve.ts');
    const config = await resolveConfig({
      flags: flags.out === undefined ? {} : { out: [flags.out] },
      environment: process.env,
      path: undefined,
      folder: process.cwd(),
    });
    const load = commandLoadOf({ options: config.option });
    const diagnoses = await examine({ outFolder: config.out, images: config.image, load });
    if (flags.json) printJson(diagnoses);
    else {
      const { faultSupportTable: faultTable } = await import('../doctor/runtimes.ts');
      print(wrappedTable(diagnoses.flatMap(rows), listColumns()));
      for (const { faults } of diagnoses)
        if (faults) print(['', ...faultTable(faults, listColumns())]);
    }
    const failed = diagnoses.some(({ status }) => status === 'fail');
    return failed ? exitStatus.environment : exitStatus.valid;
  }
}

const rows = ({ name, status, description, remedy }: Diagnosis): string[][] => [
  [paint(colours[status], status), name, description],
  ...(remedy === undefined ? [] : [['', '', `→ ${remedy}`]]),
];
