/** The progress of a search on one line. */
import { counted } from '../../../checkers/claims/shown.ts';
import { barText, timeText } from '../progress/bar.ts';
import type { ProgressFormatter, ProgressSnapshot } from '../progress/snapshot.ts';

export interface SearchSnapshot extends ProgressSnapshot {
  readonly budgetSeconds: number;
  readonly runs: number;
  readonly findings: number;
}

export const searchLine: ProgressFormatter<SearchSnapshot> = (_earlier, now, isLive) => {
  const { elapsedSeconds, budgetSeconds, runs, findings } = now;
  const time = timeText(elapsedSeconds, Math.max(0, budgetSeconds - elapsedSeconds));
  const line = `${time} · ${counted(runs, 'run')} · ${counted(findings, 'finding')}`;
  return isLive ? `${barText(Math.min(1, elapsedSeconds / budgetSeconds))} ${line}` : line;
};
