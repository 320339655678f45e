/** `dsp list` on one screen: the user's definitions, the faults, and counts of the rest. */
import { relative } from 'node:path';
import { builtIn, type Definitions } from '../run/plan/definitions.ts';
import { catalogue } from './catalogue.ts';
import { sections } from './sections.ts';
import { wrappedTable } from './table.ts';

export function catalogueSummary(defined: Definitions, columns: number): string[] {
  const indented = (rows: readonly string[][]): string[] => wrappedTable(rows, columns, '  ');
  const custom = customRows(defined);
  const builtInParts = catalogue(builtIn);
  return [
    ...(defined.file === undefined
      ? ['No configuration file here; dsp init writes one.']
      : [
          `Defined in ${relative('.', defined.file)}`,
          ...indented(custom.length > 0 ? custom : [['no systems or workloads']]),
        ]),
    '',
    'Faults (--nemesis NAME)',
    ...indented([[builtInParts.nemeses.map(({ name }) => name).join(', ')]]),
    '',
    'Built in',
    ...indented(
      sections.map((name) => [
        `${String(builtInParts[name].length).padStart(3)} ${name}`,
        `dsp list ${name}`,
      ]),
    ),
    '',
    'dsp list runs shows the recorded runs.',
  ];
}

/**
 * One row for each kind of which the user has defined some. It compares definitions and not names,
 * because the user may replace some built-in ones.
 */
const customRows = (defined: Definitions): string[][] =>
  (['systems', 'workloads', 'nemeses'] as const).flatMap((kind) => {
    const names = Object.keys(defined[kind] ?? {}).filter(
      (name) => defined[kind]?.[name] !== builtIn[kind]?.[name],
    );
    return names.length === 0 ? [] : [[kind, names.join(', ')]];
  });
