/**
 * The `scans` checker: a scan returns all rows in its range, in order, as they were at one moment.
 *
 * Each result is first checked by itself: it is sorted, and has no duplicate rows and none outside
 * the range. Everything else is a matter of isolation. A scan is a transaction that reads every row
 * in its range, including those that it did not find:
 *
 *   write row04 3 ok, then a scan finds nothing     <- the row is missing
 *   write row04 3 and write row09 5, while one scan finds only row04 and another only row09
 *                                                   <- no two moments explain both
 *
 * `rw-register` checks that, with the claim that each single row is linearizable.
 *
 * Deletions are not supported: a row that was written stays.
 */
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import { claimChecker } from '../claims/claim.ts';
import { levelFrom, levelOf } from '../isolation/options.ts';
import { rwRegisterFrom } from '../isolation/rw-register/checker.ts';
import type { NamedChecker } from '../spec.ts';
import { scanResults } from './results.ts';
import { asTransactions } from './as-transactions.ts';
import { staleRows } from './stale-rows.ts';

const name = 'scans';

/** `consistency`: the isolation level of scans [serializable]. */
export function scansFrom(options: Readonly<Record<string, unknown>>): NamedChecker {
  const consistency = levelOf(name, levelFrom(name, { consistency: 'serializable', ...options }));
  const isolation = rwRegisterFrom({ consistency, keys: 'linearizable' });
  return {
    name,
    description: 'scans of a range are sorted and complete, and show one moment',
    spec: { checker: name, options: { consistency } },
    async check(input, budget, found) {
      // Step 1: check each result by itself. `found` receives results before the check has ended.
      const shape = await claimChecker(scanResults).check(input, budget, found);
      if (shape.verdict.verdict === 'unknown') return shape;
      const combined = (result: CheckResult): CheckResult => {
        if (shape.verdict.verdict === 'invalid')
          return { ...shape, findings: [...shape.findings, ...result.findings] };
        return result.verdict.verdict === 'valid'
          ? { ...result, checker: name, summary: `${shape.summary}; ${result.summary}` }
          : { ...result, checker: name };
      };
      // Step 2: check isolation.
      const asRegisters = { ...input, history: asTransactions(input.history) };
      const result = await isolation.check(asRegisters, budget, (soFar) =>
        found?.(combined(soFar)),
      );
      if (result.verdict.verdict !== 'invalid') return combined(result);
      // Step 3: if a single row explains the anomaly, lead with that simpler finding. It replaces
      // `cyclic-versions`, the isolation checker's report of a row that is not linearizable.
      const stale = await staleRows(asRegisters, budget);
      if (stale[0]?.kind !== 'safety')
        return combined({ ...result, findings: [...result.findings, ...stale] });
      const others = result.findings.filter(({ type }) => type !== 'cyclic-versions');
      return combined({ ...result, summary: stale[0].summary, findings: [...stale, ...others] });
    },
  };
}
