/**
 * The stage `settings`: servers start with the settings that a search would draw, and apply them.
 * It has a cluster of its own, because the other stages try the configuration as it is.
 */
import type { Plan } from '../../core/model/plan.ts';
import { ignoredText, type SettingReadBack } from '../../core/model/read-back.ts';
import type { System } from '../../core/seams/system.ts';
import { type StageResult, worked } from './stage.ts';

/** Sets each passed setting to its first value. Undefined if there is none to read back. */
export function planWithSettings(plan: Plan, system: System): Plan | undefined {
  const names = Object.keys(system.passedAs ?? {}).filter((name) => system.varied![name]!.length);
  const isExternal = Object.values(system.roles).some(({ external }) => external);
  if (names.length === 0 || system.checkSetting === undefined || isExternal) return undefined;
  const options = Object.fromEntries(names.map((name) => [name, system.varied![name]![0]!]));
  return { ...plan, options: { ...options, ...plan.options } };
}

export function settingsResult(results: readonly SettingReadBack[]): StageResult {
  const listed = (label: string, wanted: SettingReadBack['outcome']): string[] => {
    const options = results.filter(({ outcome }) => outcome === wanted).map(({ option }) => option);
    return options.length === 0 ? [] : [`${label}: ${options.join(', ')}`];
  };
  const summary = [
    ...listed('applied', 'applied'),
    ...listed('ignored', 'ignored'),
    ...listed('not shown by the servers', 'unknown'),
  ];
  const notes = results.flatMap((result) =>
    result.outcome === 'ignored'
      ? [`${ignoredText(result.option, result.evidence)}; change or remove it in \`varied\``]
      : [],
  );
  return worked(summary.join('; '), notes);
}

/** Only a warning: a search finds out which setting it is, and leaves that out. */
export const notStartedResult = (message: string, logLines: readonly string[]): StageResult =>
  worked('the nodes do not start with the first value of each setting in `varied`', [
    message,
    ...logLines,
  ]);
