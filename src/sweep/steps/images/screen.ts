/**
 * Runs the checkers of a sweep on the history of one trial, in this process. A violation here is
 * no verdict: it makes the trial a branch, which is judged like any cluster.
 */
import { earlyCheck } from '../../../../checkers/early.ts';
import { makeChecker } from '../../../../checkers/registry.ts';
import { present } from '../../../core/data/present.ts';
import { signatureOf } from '../../../core/findings/finding-title.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import { type Entry, isClient, type Key, phaseProcess } from '../../../core/history/entry.ts';
import { traceOf } from '../../../core/model/trace.ts';
import { type CheckerSpec, type CheckInput, defaultBudget } from '../../../core/seams/checker.ts';

const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;

export type Screening = 'passed' | 'violation' | 'undecided';

export class Screen {
  /** The kinds of violations that a sweep which keeps going has had without any image. */
  readonly #earlier = new Set<string>();

  /** Every trial would show the violations of this history again. */
  async ignoreViolationsIn(
    checks: readonly CheckerSpec[],
    entries: readonly Entry[],
  ): Promise<void> {
    for (const spec of checks) {
      const early = earlyCheck(spec);
      const result = await early?.checker.check(inputOf(entries), defaultBudget);
      for (const finding of result ? early!.violationsIn(result) : [])
        this.#earlier.add(kindOf(spec, finding));
    }
  }

  async check(
    checks: readonly CheckerSpec[],
    entries: readonly Entry[],
    logs?: CheckInput['logs'],
  ): Promise<Screening> {
    const isSummaryOnly = this.#earlier.size === 0;
    const input = { ...inputOf(entries), isSummaryOnly, ...present({ logs }) };
    let result: Screening = 'passed';
    for (const spec of checks) {
      const { verdict, findings } = await makeChecker(spec).check(input, defaultBudget);
      const isNew = (each: Finding): boolean =>
        each.kind !== 'note' && !this.#earlier.has(kindOf(spec, each));
      if (verdict.verdict === 'invalid' && (isSummaryOnly || findings.some(isNew)))
        return 'violation';
      if (verdict.verdict === 'unknown' && verdict.reason === 'budget') result = 'undecided';
    }
    return result;
  }
}

const inputOf = (entries: readonly Entry[]): CheckInput => ({
  history: { header, entries, torn: false },
  trace: traceOf([]),
  nodes: [],
});

const kindOf = ({ checker }: CheckerSpec, finding: Finding): string =>
  `${checker} ${signatureOf(finding)}`;

/**
 * The operations that bear on the keys which a trial has read, with the reads from `readsFrom` on
 * as the final ones. Some checkers report a loss only in those.
 */
export function withFinalReads(
  entries: readonly Entry[],
  readsFrom: number,
  keys: ReadonlySet<Key>,
  checks: readonly CheckerSpec[],
): Entry[] {
  const isByKey = checks.every((spec) => earlyCheck(spec)?.byKey);
  const selected: Entry[] = [];
  for (const entry of entries) {
    const { index, timeNs, process, key } = entry;
    if (index === readsFrom)
      selected.push({
        index: selected.length,
        timeNs,
        process: phaseProcess,
        type: 'info',
        f: 'final-reads',
        value: {},
      });
    if (isClient(process) && (!isByKey || key === undefined || keys.has(key)))
      selected.push({ ...entry, index: selected.length });
  }
  return selected;
}
