/** Finds reads of a counter that are lower than an earlier read, although it only grows. */
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { violation } from '../claims/findings.ts';
import { amountOf, type BoundedRead, type Bounds } from './bounds.ts';

export function readsGoingBack(operations: readonly Operation[], { reads }: Bounds): Finding[] {
  if (operations.some((each) => each.f !== 'read' && amountOf(each) < 0)) return [];
  const findings: Finding[] = [];
  let highest: BoundedRead | undefined;
  let ended = 0;
  for (const read of reads.toSorted((a, b) => a.operation.invokeIndex - b.operation.invokeIndex)) {
    const { operation, value } = read;
    for (; reads[ended]!.operation.completeIndex! < operation.invokeIndex; ended++)
      if (highest === undefined || reads[ended]!.value > highest.value) highest = reads[ended];
    if (highest === undefined || value >= highest.value) continue;
    const summary = `client ${operation.process} read ${value} after client ${highest.operation.process} had read ${highest.value}`;
    findings.push(violation('stale-read', summary, [operation, highest.operation]));
  }
  return findings;
}
