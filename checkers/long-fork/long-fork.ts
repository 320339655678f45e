/**
 * The `long-fork` checker: all reads agree on the order in which writes became visible.
 *
 * A read of several keys at one moment that sees the write to a but not the write to b proves that
 * a's came first. Another that sees b's but not a's proves the opposite: a long fork, which
 * parallel snapshot isolation allows and snapshot isolation does not (Sovran et al. 2011). A cycle
 * may also consist of more than two reads over other keys. Each key is written once.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { findPrecedenceCycle } from '../claims/cycles.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import { counted } from '../claims/shown.ts';
import { type Appearances, appearancesIn } from './appearances.ts';

export const longFork: Claim = {
  name: 'long-fork',
  description: 'all reads of several keys agree on the order in which writes appeared',
  reads: ['read', 'write', 'txn'],
  objects: 'together',
  judge,
  held: ({ readsBetweenWrites = 0 }) =>
    `${counted(readsBetweenWrites, 'read')} between writes agree on their order`,
};

/** An ordering of two keys' writes: `read` saw the write of `older`, but not that of `newer`. */
interface FirstSeen {
  readonly older: string;
  readonly newer: string;
  readonly read: Operation;
}

function judge(operations: readonly Operation[], meter: Meter): ClaimJudgement {
  const { reads, findings } = appearancesIn(operations);
  const betweenWrites = reads.filter(
    ({ present, missing }) => present.length > 0 && missing.length > 0,
  );
  const figures = { readsOk: reads.length, readsBetweenWrites: betweenWrites.length };
  if (betweenWrites.length === 0)
    return { findings, figures, vacuous: 'no read saw one write and not another' };
  const cycle = findPrecedenceCycle(ordersIn(betweenWrites, meter), meter);
  return {
    findings: cycle === undefined ? findings : [...findings, forkFinding(cycle)],
    figures,
  };
}

/** Which write was seen before which, without duplicates. */
function ordersIn(reads: readonly Appearances[], meter: Meter): FirstSeen[] {
  const orders = new Map<string, FirstSeen>();
  for (const { operation, present, missing } of reads)
    for (const older of present)
      for (const newer of missing) {
        meter.step();
        const name = JSON.stringify([older, newer]);
        if (!orders.has(name)) orders.set(name, { older, newer, read: operation });
      }
  return [...orders.values()];
}

function forkFinding(cycle: readonly FirstSeen[]): Finding {
  const descriptions = cycle.map(({ older, newer }) => `one has ${older} but not ${newer}`);
  return violation(
    'long-fork',
    `reads disagree on the order of writes: ${descriptions.join(', ')}`,
    cycle.map(({ read }) => read),
  );
}
