/**
 * The output after one or several runs: a row for each run, the number of runs by verdict, and the
 * confidence that they justify.
 */
import { confidenceSentence } from '../core/findings/confidence.ts';
import { verdictWords } from '../report/text/judged-run.ts';
import { verdictColours } from '../report/text/verdict-colours.ts';
import type { RunResult } from '../run/run.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { paint } from './paint.ts';

export type VerdictTally = ReadonlyMap<VerdictFile['verdict'], number>;

/** `50 runs: 49 valid, 1 invalid`. If all are valid, also the upper bound of the failure rate. */
export function tallyLine(tally: VerdictTally): string {
  const runs = [...tally.values()].reduce((sum, each) => sum + each, 0);
  const each = [...tally].map(([verdict, count]) => `${count} ${verdict}`).join(', ');
  const counted = `${runs} ${runs === 1 ? 'run' : 'runs'}: ${each}`;
  return tally.get('valid') === runs ? `${counted}; ${confidenceSentence(runs)}` : counted;
}

/** One run on one line, with a reason unless it is valid. */
export function runRow({ folder, verdict: file }: RunResult): string {
  const label = paint(verdictColours[file.verdict], verdictWords(file));
  const reason = file.verdict === 'valid' ? [] : [file.summary];
  return [label, `seed ${file.seed}`, ...reason, folder].join(' · ');
}
