/**
 * Parses scans, and checks each result by itself: it must be sorted and within the requested range.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import { counted } from '../claims/shown.ts';
import { noWriteToRead, readsFollowWrite } from '../claims/vacuity.ts';
import { listOutput, unexpectedValueError } from '../claims/values.ts';

export type ScanRow = readonly [name: string, value: unknown];

/** A range of row names that includes `from` and excludes `to`. */
export type ScanRange = readonly [from: string, to: string];

export const scanResults: Claim = {
  name: 'scans',
  description: 'the result of a scan is sorted and within its bounds',
  reads: ['write', 'scan'],
  objects: 'together',
  judge(operations) {
    const scans = operations.filter(({ f, outcome }) => f === 'scan' && outcome === 'ok');
    return {
      findings: [...scans.flatMap(strayRow), ...futureRows(operations, scans)],
      figures: { scansOk: scans.length },
      ...vacuityOf(operations, scans),
    };
  },
  held: ({ scansOk = 0 }) => `${counted(scansOk, 'scan')} sorted and within their bounds`,
};

function vacuityOf(
  operations: readonly Operation[],
  scans: readonly Operation[],
): Pick<ClaimJudgement, 'vacuous'> {
  if (scans.length === 0) return { vacuous: 'no scan succeeded' };
  const hasRows = scans.some((scan) => rowsOf(scan).length > 0);
  return hasRows || readsFollowWrite(operations) ? {} : { vacuous: noWriteToRead };
}

/** Reports the first row of a scan that is out of range, repeated or out of order. */
function strayRow(scan: Operation): Finding[] {
  const [from, to] = scanRangeOf(scan);
  const wrongRow = (type: string, problem: string): Finding[] => [
    violation(type, `client ${scan.process} scanned from ${from} to ${to}, and ${problem}`, [scan]),
  ];
  let before: string | undefined;
  for (const [name] of rowsOf(scan)) {
    if (name < from || name >= to) return wrongRow('row-out-of-bounds', `found ${name}`);
    if (name === before) return wrongRow('duplicate-row', `found ${name} twice`);
    if (before !== undefined && name < before)
      return wrongRow('rows-out-of-order', `found ${before} before ${name}`);
    before = name;
  }
  return [];
}

/** The isolation check misses these: without real time, a later write explains the row. */
function futureRows(operations: readonly Operation[], scans: readonly Operation[]): Finding[] {
  const writesOfRow = Map.groupBy(
    operations.filter(({ f }) => f === 'write'),
    (write) => JSON.stringify(rowWritten(write)),
  );
  return scans.flatMap((scan) =>
    rowsOf(scan).flatMap((row) => {
      const write = writesOfRow.get(JSON.stringify(row))?.[0];
      if (write === undefined || write.invokeIndex < scan.completeIndex!) return [];
      const summary = `client ${scan.process} found a value of ${row[0]} before its write began`;
      return [violation('future-row', summary, [scan, write])];
    }),
  );
}

/** Throws a `data` error for a scan with any other argument. */
export function scanRangeOf(scan: Operation): ScanRange {
  if (isPair(scan.input) && scan.input.every((bound) => typeof bound === 'string'))
    return scan.input as unknown as ScanRange;
  throw unexpectedValueError(scan, scan.input, '[from, to]');
}

/** Throws a `data` error for a write with any other argument. */
export function rowWritten(write: Operation): ScanRow {
  if (isRow(write.input)) return write.input;
  throw unexpectedValueError(write, write.input, '[row, value]');
}

/** The rows that a scan found; throws a `data` error for any other result. */
export function rowsOf(scan: Operation): readonly ScanRow[] {
  const rows = listOutput(scan);
  if (rows.every(isRow)) return rows;
  throw unexpectedValueError(scan, scan.output, 'a list of [row, value]', scan.completeIndex);
}

const isPair = (value: unknown): value is readonly [unknown, unknown] =>
  Array.isArray(value) && value.length === 2;

const isRow = (value: unknown): value is ScanRow => isPair(value) && typeof value[0] === 'string';
