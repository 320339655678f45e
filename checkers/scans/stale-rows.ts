/**
 * Checks each row of a scan history as a linearizable register. A finding such as `stale read of
 * key row04: client 3 read null, 0.2 s after 7 had replaced it` is more specific than the isolation
 * anomaly that the same read causes.
 */
import { addTo } from '../claims/groups.ts';
import { sampleFindings } from '../../src/core/findings/finding-title.ts';
import type { Entry } from '../../src/core/history/entry.ts';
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
  for (const entries of entriesByRow(input.history.entries).values()) {
    const history = { header: input.history.header, entries, torn: false };
    const timeMsMax = deadlineMs - performance.now();
    if (timeMsMax <= 0) return [...sampleFindings(findings, findingsMax), unfinishedNote()];
    const result = await register.check({ ...input, history }, { ...budget, timeMsMax });
    findings.push(...result.findings.filter(({ kind }) => kind === 'safety'));
  }
  return sampleFindings(findings, findingsMax);
}

/** The history of each row, as reads and writes of a register. */
function entriesByRow(entries: readonly Entry[]): ReadonlyMap<string, readonly Entry[]> {
  const byRow = new Map<string, Entry[]>();
  for (const entry of entries)
    for (const [kind, row, value] of entry.value as readonly RowAccess[])
      addTo(byRow, row, { ...entry, f: kind === 'r' ? 'read' : 'write', key: row, value });
  return byRow;
}
