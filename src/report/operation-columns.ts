/** Packs operations into the report's columns, with each distinct string stored once. */
import { packColumn, deltaEncode } from './columns.ts';
import { assignLanes, type ClientSpan } from './lanes.ts';
import { toUs } from './micros.ts';
import type { OperationColumns, ReportLane } from './model.ts';
import type { ShownOperation } from './shown-operations.ts';
import { textOfLine, textOfValue, textTable } from './text-table.ts';

const outcomeCodes = { ok: 0, fail: 1, info: 2 } as const;

export function operationColumns(
  operations: readonly ShownOperation[],
  concurrency: number,
): { columns: OperationColumns; lanes: readonly ReportLane[] } {
  // `intern` adds a string to `texts` if it is new, and returns its index.
  const { intern, texts } = textTable();
  const { lanes, laneOf } = assignLanes(clientSpansOf(operations), concurrency);
  const column = (valueOf: (operation: ShownOperation) => number) =>
    packColumn(operations.map(valueOf));
  const columns = {
    count: operations.length,
    invokeIndexSteps: packColumn(deltaEncode(operations.map((each) => each.invokeIndex))),
    completeIndexOffsets: column(({ completeIndex, invokeIndex }) =>
      completeIndex === undefined ? 0 : completeIndex - invokeIndex,
    ),
    callUsSteps: packColumn(deltaEncode(operations.map((each) => toUs(each.callNs)))),
    durationsUs: column(({ callNs, endNs }) =>
      endNs === undefined ? -1 : toUs(endNs) - toUs(callNs),
    ),
    processes: column((each) => Number(each.process)),
    lanes: column((each) => laneOf.get(Number(each.process))!),
    functions: column((each) => intern(textOfLine(each.f, 80))),
    outcomes: column((each) => outcomeCodes[each.outcome]),
    keys: column((each) => (each.key === undefined ? 0 : intern(textOfLine(String(each.key), 80)))),
    nodes: column((each) => intern(textOfLine(each.node ?? '', 80))),
    inputs: column((each) => intern(textOfValue(each.input ?? undefined))),
    results: column((each) => intern(resultOf(each))),
    texts,
  };
  return { columns, lanes };
}

const resultOf = ({ outcome, output, error }: ShownOperation): string =>
  outcome === 'ok' ? textOfValue(output) : textOfLine(error ?? '', 160);

/** For each client process, the time from its first call to the end of its last operation. */
function clientSpansOf(operations: readonly ShownOperation[]): ClientSpan[] {
  const spans = new Map<number, { process: number; startUs: number; endUs: number }>();
  for (const { process: name, callNs, endNs } of operations) {
    const process = Number(name);
    const endUs = endNs === undefined ? Number.POSITIVE_INFINITY : toUs(endNs);
    const span = spans.get(process);
    if (span === undefined) spans.set(process, { process, startUs: toUs(callNs), endUs });
    else span.endUs = Math.max(span.endUs, endUs);
  }
  return [...spans.values()];
}
