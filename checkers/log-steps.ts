/** Finds the step of a sweep in which a log line was written, in one pass over each log. */
import { fields } from '../src/core/data/fields.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import type { StepSpan } from '../src/core/history/sweep-spans.ts';
import type { NodeLog } from '../src/core/seams/checker.ts';

export type StepOfFinding = (finding: Finding) => string | undefined;

/** For findings whose details name a node, a file and a line. */
export function logSteps(
  logs: readonly NodeLog[],
  spans: readonly StepSpan[],
  originNs: number,
): StepOfFinding {
  const firstLines = new Map<NodeLog, readonly number[]>();
  return ({ details }) => {
    const { node, file, line } = fields(details);
    const log = logs.find((each) => each.node === node && each.file === file);
    if (log === undefined || spans.length === 0) return undefined;
    if (!firstLines.has(log)) {
      const offsets = spans.map(({ fromNs }) => log.sizeAt?.(originNs + fromNs) ?? Infinity);
      firstLines.set(log, linesAt(log, offsets));
    }
    return spans[firstLines.get(log)!.findLastIndex((first) => first <= Number(line))]?.id;
  };
}

/** The number of the first line from each of the ascending byte offsets that the log reaches. */
export function linesAt({ lines }: NodeLog, offsets: readonly number[]): number[] {
  const numbers: number[] = [];
  let number = 0;
  let bytes = 0;
  for (const text of lines) {
    number += 1;
    while (bytes >= (offsets[numbers.length] ?? Infinity)) numbers.push(number);
    bytes += Buffer.byteLength(text) + 1;
  }
  return numbers;
}
