/**
 * The `fresh-reads` checker: no read of a register returns a value that had been replaced for more
 * than `staleMsMax` when the read began. With 0 that is read-after-write consistency, or Lamport's
 * regular register.
 *
 * A value is replaced once a write is acknowledged that began after the value's own write was
 * acknowledged. Concurrent writes may take effect in any order, and so may one without a response:
 *
 *   write 1 times out; read → 1; write 2 is acknowledged; read → 1
 *
 * A quorum store returns that if the node with 1 took no part in the second write, and has the
 * higher timestamp. Values that nobody wrote are left to `session-guarantees`.
 */
import { firstWhere } from '../src/core/data/sorted.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import type { Operation } from '../src/core/history/operation.ts';
import { durationText } from '../src/core/text/duration.ts';
import { grouped } from '../src/core/text/numbers.ts';
import { nsPerMs } from '../src/core/time.ts';
import type { Claim, ClaimJudgement } from './claims/definition.ts';
import { violation } from './claims/findings.ts';
import { numberOption, type RawCheckerOptions, readCheckerOptions } from './claims/options.ts';
import { counted, share, truncatedJson } from './claims/shown.ts';
import type { Meter } from './meter.ts';
import { registerFunctions } from './registers/registers.ts';

const name = 'fresh-reads';

export function freshReadsFrom(options: RawCheckerOptions): Claim {
  const { staleMsMax = 0 } = readCheckerOptions(name, options, { staleMsMax: numberOption });
  return {
    name,
    description: 'no read returns a value that had been replaced for longer than a bound',
    reads: registerFunctions,
    objects: 'by-key',
    judge: (operations, meter) => judge(operations, meter, staleMsMax),
    held: ({ reads = 0, readsStale = 0, staleMsMax: longestMs = 0 }) =>
      readsStale === 0
        ? `none of ${counted(reads, 'read')} was stale`
        : `${share(readsStale, reads, 'read')} were stale, by at most ${grouped(longestMs)} ms`,
    violated: {
      'stale-read': (count, { reads = 0 }) => `${share(count, reads, 'read')} are too old`,
    },
  };
}

interface StaleRead {
  readonly read: Operation;
  /** The first acknowledged write that certainly replaced what it returned. */
  readonly write: Operation;
  readonly ageNs: number;
}

function judge(operations: readonly Operation[], meter: Meter, staleMsMax: number): ClaimJudgement {
  const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  const writes = operations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'fail');
  const replacementOf = replacementsAmong(writes);
  const stale = reads.flatMap((read): StaleRead[] => {
    meter.step();
    const write = replacementOf(read);
    if (write === undefined || write.completeIndex! > read.invokeIndex) return [];
    return [{ read, write, ageNs: read.callNs - write.returnNs }];
  });
  const firstAcknowledged = writes.find(isAcknowledged)?.completeIndex ?? Infinity;
  const hasReadOfWrite = reads.some(({ invokeIndex }) => invokeIndex > firstAcknowledged);
  return {
    findings: stale
      .filter(({ ageNs }) => staleMsMax === 0 || ageNs > staleMsMax * nsPerMs)
      .map((each) => findingOf(each, staleMsMax)),
    figures: {
      reads: reads.length,
      readsStale: stale.length,
      staleMsMax: stale.reduce((max, { ageNs }) => Math.max(max, Math.ceil(ageNs / nsPerMs)), 0),
    },
    ...(!hasReadOfWrite && { vacuous: 'no read came after an acknowledged write' }),
  };
}

/** `writes` are in the order of their invocations. */
function replacementsAmong(
  writes: readonly Operation[],
): (read: Operation) => Operation | undefined {
  const byValue = Map.groupBy(writes, (write) => JSON.stringify(writtenBy(write)));
  const settledAt = new Map<Operation, number>();
  for (const same of byValue.values()) {
    let latest = -1;
    for (const write of same) {
      latest = Math.max(latest, isAcknowledged(write) ? write.completeIndex! : Infinity);
      settledAt.set(write, latest);
    }
  }
  const acknowledged = writes.filter(isAcknowledged);
  const firstToEnd = [...acknowledged];
  for (let i = firstToEnd.length - 2; i >= 0; i--)
    if (firstToEnd[i + 1]!.completeIndex! < firstToEnd[i]!.completeIndex!)
      firstToEnd[i] = firstToEnd[i + 1]!;

  return ({ output = null, completeIndex }) => {
    const same = byValue.get(JSON.stringify(output)) ?? [];
    const source =
      same[firstWhere(0, same.length, (i) => same[i]!.invokeIndex > completeIndex!) - 1];
    if (source === undefined && output !== null) return undefined;
    const since = source === undefined ? -1 : settledAt.get(source)!;
    return firstToEnd[
      firstWhere(0, acknowledged.length, (i) => acknowledged[i]!.invokeIndex > since)
    ];
  };
}

const isAcknowledged = ({ outcome }: Operation): boolean => outcome === 'ok';

const writtenBy = ({ f, input }: Operation): unknown =>
  f === 'write' || !Array.isArray(input) ? input : input[1];

function findingOf({ read, write, ageNs }: StaleRead, staleMsMax: number): Finding {
  const when = Number.isFinite(ageNs) && ageNs > 0 ? `${durationText(ageNs)} ` : '';
  const bound = staleMsMax === 0 ? '' : `; the bound is ${grouped(staleMsMax)} ms`;
  const summary = `client ${read.process} read ${truncatedJson(read.output)}, ${when}after ${truncatedJson(writtenBy(write))} had replaced it${bound}`;
  return violation('stale-read', summary, [read, write]);
}
