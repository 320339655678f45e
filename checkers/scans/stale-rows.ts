/**
 * Checks each row of a scan history as a linearizable register. A finding such as `stale read of
 * key row04: client 3 read null, 0.2 s after 7 had replaced it` is more specific than the isolation
 * anomaly that the same read causes.
 */
import { addTo } from '../claims/groups.ts';
import { sampleFindings } from '../../src/core/findings/finding-title.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { stepLocator } from '../../src/core/history/step-locator.ts';
import { type Entry, isClient } from '../../src/core/history/entry.ts';
import type { Budget, CheckInput } from '../../src/core/seams/checker.ts';
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { linearizable } from '../linearizability/checker.ts';
import type { RowAccess } from './as-transactions.ts';

const findingsMax = 3;

/**
 * `input` has scans and writes as transactions. The result is empty if only several rows together
 * are wrong.
 */
export async function staleRows(input: CheckInput, budget: Budget): Promise<readonly Finding[]> {
  const register = linearizable('register');
  const findings: Finding[] = [];
  const deadlineMs = performance.now() + budget.timeMsMax;
  const marks = marksIn(input.history);
  const stepAt = stepLocator(input.history);
  const sample = (): Finding[] =>
    sampleFindings(findings, findingsMax, ({ entries }) => stepAt(entries[0]));
  for (const ofRow of entriesByRow(input.history.entries).values()) {
    const entries = [...marks, ...ofRow].toSorted((a, b) => a.index - b.index);
    const history = { header: input.history.header, entries, torn: false };
    const timeMsMax = deadlineMs - performance.now();
    if (timeMsMax <= 0) return [...sample(), unfinishedNote()];
    const rowInput = { ...input, history, isSummaryOnly: false };
    const result = await register.check(rowInput, { ...budget, timeMsMax });
    findings.push(...result.findings.filter(({ kind }) => kind === 'safety'));
  }
  return sample();
}

/** The history of each row, as reads and writes of a register. */
function entriesByRow(entries: readonly Entry[]): ReadonlyMap<string, readonly Entry[]> {
  const byRow = new Map<string, Entry[]>();
  for (const entry of entries.filter(({ process }) => isClient(process)))
    for (const [kind, row, value] of entry.value as readonly RowAccess[])
      addTo(byRow, row, { ...entry, f: kind === 'r' ? 'read' : 'write', key: row, value });
  return byRow;
}
