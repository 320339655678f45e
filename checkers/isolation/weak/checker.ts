/**
 * The checker for levels so weak that they need no order of versions: read committed, read atomic
 * and causal, over registers with unique writes (Biswas & Enea, *On the Complexity of Checking
 * Transactional Consistency*, OOPSLA 2019; Møldrup & Pavlogiannis, *AWDIT*, PLDI 2025).
 *
 * Each level is one axiom: a read of key x from t1 proves that another writer of x, t2, was
 * committed before t1, if t2 precedes the reader in a way that the level respects. If these edges,
 * together with sessions and reads, have no cycle, they can be extended to an order of commits, and
 * the level holds. So the result is exact.
 *
 * A session is the sequence of one client's transactions.
 */
import { usageError } from '../../../src/core/errors.ts';
import type { History } from '../../../src/core/history/entry.ts';
import { nearestHint } from '../../../src/core/text/nearest.ts';
import type { Budget } from '../../../src/core/seams/checker.ts';
import { type CheckResult, unknown } from '../../../src/core/findings/verdict.ts';
import type { NamedChecker } from '../../spec.ts';
import { findBadReads, writeNeighbours } from '../bad-reads.ts';
import { simpleAnomalyList, transactionFormatter } from '../findings.ts';
import { BudgetEnded, meterOf } from '../../meter.ts';
import { readTransactions } from '../read-transactions.ts';
import { earlierMops, knownReadsOf, somethingWasRead } from '../transactions.ts';
import { vacuousIsolationResult } from '../verdicts.ts';
import { findInternalRegisterAnomalies } from '../rw-register/internal.ts';
import { knownToHaveHappened } from '../rw-register/known.ts';
import { registerTransactions } from '../rw-register/registers.ts';
import { type CommitCycle, commitCyclesOf } from './commits.ts';
import { type WeakLevel, weakLevels } from './levels.ts';
import { weakResult } from './results.ts';
import { sessionsOf } from './sessions.ts';

const checker = 'weak-isolation';

/** `consistency` is one of the weak levels; throws a `usage` error for anything else. */
export function weakIsolationFrom(options: Readonly<Record<string, unknown>>): NamedChecker {
  const { consistency = 'causal', ...others } = options;
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw usageError(
      `the checker ${checker} has no option ${other}`,
      nearestHint(other, ['consistency']),
    );
  const level = weakLevels.find((each) => each === consistency);
  if (level === undefined) {
    const shown = typeof consistency === 'string' ? consistency : JSON.stringify(consistency);
    throw usageError(
      `--consistency: ${shown} is not one of ${checker}`,
      nearestHint(shown, weakLevels),
    );
  }
  return {
    name: checker,
    description: `transactions that write to registers and read them are ${level}`,
    spec: { checker, options: { consistency: level } },
    check({ history }, budget) {
      const result = judge(level, history, budget);
      // An explanation is an excerpt in which Elle, Jepsen's checker, found a cycle. This checker
      // ignores the dependencies that it states, so finding nothing proves nothing.
      if (history.header.explanation !== undefined && result.verdict.verdict === 'valid')
        return { ...result, verdict: unknown('undecided'), summary: ignoresProof };
      return history.header.order === 'none' ? withoutSessions(level, result) : result;
    },
  };
}

const ignoresProof = `${checker} does not read the steps of Elle's explanation: use --checker rw-register`;

/** Causal consistency is about the order of each client, so it cannot be proved without it. */
function withoutSessions(level: WeakLevel, result: CheckResult): CheckResult {
  if (result.verdict.verdict !== 'valid') return result;
  const summary = `${result.summary}, apart from the order of each client, which the history does not record`;
  return {
    ...result,
    summary,
    verdict: level === 'causal' ? unknown('undecided') : result.verdict,
  };
}

/**
 * Checks single reads, and then the levels from the weakest up until one has a cycle. If the budget
 * ends after parsing, the result has what was found so far.
 */
function judge(level: WeakLevel, history: History, budget: Budget): CheckResult {
  const meter = meterOf(budget);
  const anomalies = simpleAnomalyList();
  const cyclesByLevel = new Map<WeakLevel, readonly CommitCycle[]>();
  try {
    const txns = readTransactions(history, registerTransactions, meter);
    if (!somethingWasRead(txns)) return vacuousIsolationResult(checker, txns.count);
    const words = transactionFormatter(txns, registerTransactions);
    const found = { checker, level, txns, words, anomalies, cycles: cyclesByLevel };
    try {
      meter.stage('looking at reads');
      const known = knownToHaveHappened(txns);
      const reads = knownReadsOf(txns, known, meter);
      const earlierMop = earlierMops(txns, meter);
      const { later } = writeNeighbours(txns, earlierMop);
      findBadReads(txns, reads, later, words, anomalies, meter);
      findInternalRegisterAnomalies(txns, reads, earlierMop, words, anomalies, 'own-write-unseen');
      const sessions = sessionsOf(txns, known, meter);
      for (const each of weakLevels) {
        meter.stage(`looking for the order of commits that ${each} demands`);
        const cycles = commitCyclesOf(each, sessions, txns.keyNames.length, meter);
        if (cycles.length === 0) continue;
        cyclesByLevel.set(each, cycles);
        break;
      }
    } catch (thrown) {
      if (!(thrown instanceof BudgetEnded)) throw thrown;
      return weakResult({ ...found, spent: thrown });
    }
    return weakResult({ ...found, spent: undefined });
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    return { checker, verdict: unknown('budget'), summary: thrown.message, findings: [] };
  }
}
