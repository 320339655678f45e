/**
 * The `bank` checker: transfers neither create nor destroy money, so every read of all accounts has
 * the same total.
 *
 * Only reads are checked: every sequence of transfers leaves the total unchanged. A transfer of the
 * wrong amount, or between the wrong accounts, is not detected.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { usageError } from '../../src/core/errors.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation, withStory } from '../claims/findings.ts';
import {
  numberOption,
  type RawCheckerOptions,
  type OptionReader,
  readCheckerOptions,
  booleanOption,
} from '../claims/options.ts';
import { counted, share } from '../claims/shown.ts';
import { decidedLevels, excludedBy } from '../isolation/levels/levels.ts';
import { levelOf } from '../isolation/options.ts';
import { accountFindings, firstTransfers } from './accounts.ts';
import { type Balances, balancesIn } from './balances.ts';
import { suspectTransfers } from './suspect.ts';

/**
 * `total`: the sum of all accounts; if absent, all reads must agree on one. `negativeBalances`:
 * whether an account may be overdrawn. `consistency`: the claimed isolation level; one that does
 * not guarantee a constant total is refused.
 */
export function bankFrom(options: RawCheckerOptions): Claim {
  const { total, negativeBalances = false } = readCheckerOptions('bank', options, {
    total: numberOption,
    negativeBalances: booleanOption,
    consistency: levelWithTotal,
  });
  return {
    name: 'bank',
    description: `every read of all accounts has the same total${negativeBalances ? '' : ', and no account is overdrawn'}`,
    reads: ['transfer', 'read'],
    objects: 'by-key',
    judge: (operations) => judge(operations, total, negativeBalances),
    held: ({ reads = 0, transfersOk = 0 }) =>
      `${counted(reads, 'read')} have the same total, over ${counted(transfersOk, 'transfer')}`,
    violated: {
      'wrong-total': (count, { reads = 0 }) => `${share(count, reads, 'read')} have a wrong total`,
      'negative-balance': (count, { reads = 0 }) =>
        `${share(count, reads, 'read')} have an account below 0`,
    },
  };
}

/**
 * The isolation levels that rule out read skew and lost updates (the anomaly `G-single-item`), so
 * that a read sees all or none of a transfer.
 */
const levelsWithTotal = decidedLevels.filter((level) => excludedBy(['G-single-item']).has(level));

const levelWithTotal: OptionReader<string> = (checker, _, name) => {
  const level = levelOf(checker, name);
  if (levelsWithTotal.includes(level)) return level;
  throw usageError(
    `consistency: ${level} does not promise that all reads of a bank have the same total`,
    `levels that do: ${levelsWithTotal.join(', ')}`,
  );
};

function judge(
  operations: readonly Operation[],
  total: number | undefined,
  negativeBalances: boolean,
): ClaimJudgement {
  const ok = operations.filter(({ outcome }) => outcome === 'ok');
  const reads = balancesIn(ok.filter(({ f }) => f === 'read'));
  const transfersOk = ok.filter(({ f }) => f === 'transfer').length;
  const [first] = reads;
  const firstTransfer = firstTransfers(operations);
  const findings = reads.flatMap((read) => [
    ...totalFindings(read, first!, total),
    ...accountFindings(read, first!, firstTransfer),
    ...(negativeBalances ? [] : overdrawnFindings(read)),
  ]);
  return {
    // Only the first finding gets the hints, which take a pass over all operations.
    findings: findings.map((each, i) =>
      i === 0 ? withTransfers(each, reads, operations, total ?? first!.total) : each,
    ),
    figures: { reads: reads.length, transfersOk },
    ...vacuityOf(ok, total),
  };
}

/**
 * Adds hints to the finding of a wrong total: the overlapping transfers, the run's last total, and
 * a transfer whose amount equals the error. If the last total is right, only this read was wrong.
 * If it is wrong too, the transfers corrupted the data.
 */
function withTransfers(
  finding: Finding,
  reads: readonly Balances[],
  operations: readonly Operation[],
  expected: number,
): Finding {
  if (finding.type !== 'wrong-total') return finding;
  const wrong = reads.find((read) => read.operation.invokeIndex === finding.entries[0])!;
  const { operation } = wrong;
  const overlapping = operations.filter(
    ({ f, outcome, invokeIndex, completeIndex }) =>
      f === 'transfer' &&
      outcome === 'ok' &&
      invokeIndex < operation.completeIndex! &&
      completeIndex! > operation.invokeIndex,
  );
  const overlap = `${counted(overlapping.length, 'transfer')} overlapped this read; the last read of the run has a total of ${reads.at(-1)!.total}.`;
  const [suspect, ...others] = suspectTransfers(wrong, reads, operations, expected);
  if (suspect === undefined) return withStory(finding, overlap);
  const othersNote = others.length === 0 ? '' : `, and of ${counted(others.length, 'earlier one')}`;
  return withStory(
    { ...finding, entries: [...finding.entries, suspect.invokeIndex] },
    `${overlap} The difference, ${Math.abs(wrong.total - expected)}, is the amount of a transfer by client ${suspect.process}${othersNote} since the last correct total.`,
  );
}

function vacuityOf(
  ok: readonly Operation[],
  total: number | undefined,
): Pick<ClaimJudgement, 'vacuous'> {
  const reads = ok.filter(({ f }) => f === 'read');
  const transfer = ok.find(({ f }) => f === 'transfer');
  if (reads.length === 0) return { vacuous: 'no read succeeded' };
  if (transfer === undefined) return { vacuous: 'no transfer succeeded' };
  if (reads.every(({ completeIndex }) => completeIndex! < transfer.invokeIndex))
    return { vacuous: 'every read ended before the first successful transfer' };
  return total === undefined && reads.length === 1
    ? { vacuous: 'only one read succeeded, and there is no total to compare it with' }
    : {};
}

function totalFindings(read: Balances, first: Balances, expected: number | undefined): Finding[] {
  if (read.total === (expected ?? first.total)) return [];
  return expected === undefined
    ? [
        violation(
          'wrong-total',
          `client ${read.operation.process} read a total of ${read.total}, but the first read had ${first.total}`,
          [read.operation, first.operation],
        ),
      ]
    : [
        violation(
          'wrong-total',
          `client ${read.operation.process} read a total of ${read.total}, not ${expected}`,
          [read.operation],
        ),
      ];
}

function overdrawnFindings({ operation, of }: Balances): Finding[] {
  const overdrawn = [...of].filter(([, balance]) => balance < 0);
  if (overdrawn.length === 0) return [];
  const [[account, balance]] = overdrawn as [[string, number]];
  return [
    violation(
      'negative-balance',
      `client ${operation.process} read account ${account} at ${balance}`,
      [operation],
    ),
  ];
}
