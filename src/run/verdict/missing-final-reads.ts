/**
 * Limits the checks of a run that got as far as recovery, but not to its final reads. Only those
 * reads decide whether the last writes were kept, and a store that has lost everything may be the
 * very reason why they did not run.
 */
import { share } from '../../../checkers/claims/shown.ts';
import { type CheckResult, type Finding, unknown } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';

/** The type of the note that counts what was never read. */
export const neverRead = 'never-read';

type Figures = Readonly<Record<string, number>>;

/**
 * By checker, what it has seen written and never read. The others that rest on final reads notice
 * their absence themselves, or judge each read alone.
 */
const unreadBy: Readonly<Record<string, (figures: Figures) => [number, number, string]>> = {
  log: ({ recordsAcknowledged = 0, recordsPolled = 0 }) => [
    recordsAcknowledged - recordsPolled,
    recordsAcknowledged,
    'acknowledged record',
  ],
  'set-full': ({ elementsNeverRead = 0, elementsStable = 0 }) => [
    elementsNeverRead,
    elementsNeverRead + elementsStable,
    'element',
  ],
};

/** `phases` are the marks that begin a phase. */
export function withoutFinalReads(
  checks: readonly CheckResult[],
  phases: readonly Entry[],
): readonly CheckResult[] {
  const hasReached = (phase: string): boolean => phases.some(({ f }) => f === phase);
  return hasReached('settle') && !hasReached('final-reads') ? checks.map(limited) : checks;
}

function limited(check: CheckResult): CheckResult {
  const { checker, verdict, figures = {} } = check;
  if (verdict.verdict !== 'valid' || !Object.hasOwn(unreadBy, checker)) return check;
  const [unread, all, noun] = unreadBy[checker]!(figures);
  if (unread === 0) return check;
  const count = `${share(unread, all, noun)} ${unread === 1 ? 'was' : 'were'} never read`;
  const note: Finding = { type: neverRead, kind: 'note', summary: count, entries: [] };
  return {
    ...check,
    verdict: unknown('vacuous'),
    summary: `${count}, because the final reads could not run`,
    findings: [...check.findings, note],
  };
}
