/** Builds and sanitises the shell commands in a run's verdict, such as the one that replays it. */
import { isDspCommand } from '../core/text/dsp-command.ts';
import { isPlainCommand, quoted } from '../core/text/shell-quoting.ts';
import type { VerdictFile } from './verdict-file.ts';
import type { StepResult } from '../core/findings/sweep-table.ts';

/** The command that repeats a run which flags cannot express. */
export const replayFolderCommand = (folder: string): string => `npx dsp replay ${quoted(folder)}`;

/** The command that judges the run's history again. */
export const recheckCommand = (folder: string): string => `npx dsp check ${quoted(folder)}`;

/**
 * Replaces each command that is more than a plain call of dsp: the folder may be untrusted, and
 * users paste these commands into a shell. Plain calls are kept, because only the version of dsp
 * that wrote them knows their flags.
 */
export function withPlainCommands(verdict: VerdictFile, folder: string): VerdictFile {
  const { replay, recheck } = verdict;
  const isReplay = isDspCommand(replay, 'test', 'explore', 'replay') && isPlainCommand(replay);
  const isRecheck = isDspCommand(recheck, 'check') && isPlainCommand(recheck);
  return {
    ...verdict,
    replay: isReplay ? replay : replayFolderCommand(folder),
    recheck: isRecheck ? recheck : recheckCommand(folder),
    ...withStepCommands(verdict),
  };
}

/**
 * Returns the steps of a sweep (a run that tries one fault after another), without any replay
 * command that is more than a plain call of dsp. If `areAllowed` is false, all are removed.
 */
export function withStepCommands(
  { sweep }: Pick<VerdictFile, 'sweep'>,
  areAllowed = true,
): Pick<VerdictFile, 'sweep'> {
  const checked = ({ replay = '', ...step }: StepResult): StepResult =>
    areAllowed && isDspCommand(replay, 'test') && isPlainCommand(replay)
      ? { ...step, replay }
      : step;
  return sweep === undefined ? {} : { sweep: sweep.map(checked) };
}
