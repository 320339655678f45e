/**
 * The `external-times` checker: the timestamps of transactions follow real time, and each
 * transaction read the state at its timestamp.
 *
 *   client 0: write x 1, at time 50, acknowledged
 *   client 1: write y 2, started later, at time 48      <- a later transaction, an earlier time
 *   client 2: read x at time 60: nothing                <- x is 1 since 50
 *
 * Together that is external consistency: a transaction that begins after another was acknowledged
 * sees its effects. Source: Corbett et al. 2012, "Spanner", section 1; Gifford 1981.
 *
 * A store may guarantee less: timestamps that follow only causality, which is unknown here. Then
 * transactions must still read the state at their timestamps.
 *
 * Such timestamps come from clocks, so the guarantee depends on them. While most clocks were skewed
 * by more than `clockErrorMs` at once, a violation is not the store's fault.
 */
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { unknown, type CheckResult, type Finding } from '../../src/core/findings/verdict.ts';
import { claimChecker } from '../claims/claim.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import {
  numberOption,
  enumOption,
  readCheckerOptions,
  type RawCheckerOptions,
} from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { wrongStates } from './states.ts';
import { transactionsOf, type TimedTransaction } from './transactions.ts';
import { clocksSkewedTogether } from './clock-skew.ts';

const name = 'external-times';

const claimOf = (follow: 'real-time' | 'causes'): Claim => ({
  name,
  description: 'later transactions have later times, and each has read the state of its time',
  reads: ['txn'],
  objects: 'together',
  judge: (operations) => judge(operations, follow === 'real-time'),
  held: ({ transactions = 0 }) =>
    follow === 'real-time'
      ? `${counted(transactions, 'transaction')}, each with a later time than all that were acknowledged before`
      : `${counted(transactions, 'transaction')}, each with the state of its time`,
});

/**
 * Without `clockErrorMs`, the store must keep the guarantee under any clock skew. `follow` says
 * what timestamps follow: `causes` if they need not follow real time.
 */
export function externalTimesFrom(options: RawCheckerOptions): NamedChecker {
  const { clockErrorMs, follow = 'real-time' } = readCheckerOptions(name, options, {
    clockErrorMs: numberOption,
    follow: enumOption(['real-time', 'causes']),
  });
  const checker = claimChecker(claimOf(follow), options);
  return {
    ...checker,
    async check(input, budget) {
      const result = await checker.check(input, budget);
      return clockErrorMs === undefined ? result : excused(result, input, clockErrorMs);
    },
  };
}

function judge(operations: Parameters<Claim['judge']>[0], inRealTime: boolean): ClaimJudgement {
  const transactions = transactionsOf(operations);
  const timed = transactions.filter(({ time }) => time !== undefined);
  return {
    findings: [
      ...(inRealTime ? timed.flatMap(timestampInversion) : []),
      ...wrongStates(transactions),
    ],
    figures: { transactions: timed.length },
    ...vacuityOf(timed),
  };
}

function vacuityOf(timed: readonly TimedTransaction[]): Pick<ClaimJudgement, 'vacuous'> {
  if (timed.length === 0) return { vacuous: 'no transaction succeeded' };
  const hasData = timed.some(
    ({ reads, writes }) => writes.size > 0 || reads.some(([, value]) => value !== null),
  );
  return hasData ? {} : { vacuous: 'no write was acknowledged or read' };
}

/**
 * Reports a transaction whose timestamp is not above that of `after`, the transaction with the
 * highest timestamp among those acknowledged before it began.
 */
function timestampInversion({ operation, time, after }: TimedTransaction): Finding[] {
  if (after === undefined || time! > after.time!) return [];
  return [
    violation(
      'timestamp-inversion',
      `a transaction of client ${operation.process} has time ${time}, and one of time ${after.time} was acknowledged before it began`,
      [operation, after.operation],
    ),
  ];
}

/** Turns a violation into `unknown` if the clocks were worse than the store has to tolerate. */
function excused(
  result: CheckResult,
  { history, nodes }: CheckInput,
  clockErrorMs: number,
): CheckResult {
  if (result.verdict.verdict !== 'invalid') return result;
  const skewedNodes = clocksSkewedTogether(history, nodes, clockErrorMs);
  if (skewedNodes === undefined) return result;
  return {
    ...result,
    verdict: unknown('assumption-broken'),
    summary: `the clocks of ${skewedNodes.join(', ')} were wrong by more than ${clockErrorMs} ms at the same time, which is more than the store has to tolerate: ${result.summary}`,
    findings: result.findings.map((finding) => ({ ...finding, kind: 'note' })),
  };
}
