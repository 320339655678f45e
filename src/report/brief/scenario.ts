/** The scenario of a brief: the one that `dsp shrink` has seen fail, or else a suggestion. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suggestScenario } from '../../causes/suggestion.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import { isDspCommand } from '../../core/text/dsp-command.ts';
import { isPlainCommand } from '../../core/text/shell-quoting.ts';
import { failureRateText, readReproduction } from '../../store/reproduction.ts';
import type { BriefScenario } from './model.ts';
import { sweepName } from '../../core/model/sweep.ts';
import { runFiles } from '../../store/run-folder.ts';
import { isPlainFile } from '../../store/stamped-log.ts';

/** A damaged file counts as no measurement, since the rest of a report does not depend on it. */
export function measuredScenario(folder: string, finding: Finding): BriefScenario | undefined {
  try {
    const measured = readReproduction(folder, finding);
    if (measured === undefined || measured.failures === 0) return undefined;
    const { source, command } = measured;
    // The folder may be untrusted, and users paste the command into a shell.
    const isSafe = isDspCommand(command, 'test', 'replay') && isPlainCommand(command);
    return { rate: failureRateText(measured), source, command: isSafe ? command : undefined };
  } catch {
    return undefined;
  }
}

/** The scenario that the run itself executed, if it kept a copy. */
export function originalScenario(folder: string, replay: string): BriefScenario | undefined {
  const path = join(folder, runFiles.scenario);
  if (!isPlainFile(path)) return undefined;
  const source = readFileSync(path, 'utf8');
  return { rate: undefined, isOriginal: true, source, command: scenarioCommandOf(replay, []) };
}

/** `replay` and `nemeses` are those of the run. */
export function suggestedScenario(
  finding: Finding,
  marks: readonly Entry[],
  replay: string,
  nemeses: readonly string[],
): BriefScenario | undefined {
  const suggestion = suggestScenario(finding, marks);
  return (
    suggestion && {
      rate: undefined,
      source: suggestion.source,
      command: scenarioCommandOf(replay, nemeses),
    }
  );
}

/** Flags that choose the run's faults or its length, each with its value. */
const faultFlags =
  /^--(nemesis|scenario|shard|jobs|time-limit|(fault|calm)-seconds) |^--option '?sweep\.(only|skip|shard|scenario|keep-going|tries|rounds|mix|mix-load)=/;

/** Reaches to the next flag that is not within quotes. */
const flagWithValue = /(?:'[^']*'|\\'|(?! --)[^'])+/g;

function scenarioCommandOf(replay: string, nemeses: readonly string[]): string | undefined {
  if (!isDspCommand(replay, 'test')) return undefined;
  const flags = replay.match(flagWithValue) ?? [];
  // A scenario refuses the options of random faults, such as `kill.target`.
  const families = new Set(nemeses.filter((name) => name !== sweepName));
  const isOfFaults = (flag: string): boolean =>
    faultFlags.test(flag) || families.has(/^--option '?([\w-]+)\./.exec(flag)?.[1] ?? '');
  return [...flags.filter((flag) => !isOfFaults(flag)), '--scenario scenario.ts'].join(' ');
}
