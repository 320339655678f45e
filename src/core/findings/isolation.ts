/**
 * Why a history of transactions violates an isolation level, as data that a report can draw: the
 * details of the isolation checkers' findings, and which levels all findings together exclude.
 */
import type { ProcessId } from '../history/entry.ts';
import { fields } from '../data/fields.ts';

/** What the anomalies found say about isolation levels. */
export interface IsolationSummary {
  /** Names of Adya and Elle, in the order of severity: `G1a`, `G-single-item`. */
  readonly anomalyTypes: readonly string[];
  /** The weakest levels that the history violates. */
  readonly not: readonly string[];
  /** The stronger levels, which it therefore violates too. */
  readonly alsoNot: readonly string[];
}

/**
 * The details of a finding that is a cycle: each transaction must precede the next, and the last
 * one must precede the first.
 */
export interface IsolationCycle {
  readonly steps: readonly IsolationStep[];
  /** A cycle of two transactions that also violates the claimed level, where `steps` are more. */
  readonly shortProof?: readonly IsolationStep[];
  readonly missingAppend?: MissingAppend;
}

/** A read lacks an append that had completed before it. No read shows one that is `lost`. */
export interface MissingAppend {
  readonly anomaly: 'lost' | 'missed';
  /** Each transaction is given by the index of its invocation. */
  readonly reader: number;
  readonly writer: number;
}

/** It checks the shape, because a custom checker may put anything into `details`. */
export function missingAppendOf({
  details,
}: {
  readonly details?: unknown;
}): MissingAppend | undefined {
  const { anomaly, reader, writer } = fields(fields(details)['missingAppend']);
  if (typeof reader !== 'number' || typeof writer !== 'number') return undefined;
  return anomaly === 'lost' || anomaly === 'missed' ? { anomaly, reader, writer } : undefined;
}

/**
 * One edge of the cycle: the transaction `from` precedes `to`, which is `from` of the next step.
 */
export interface IsolationStep {
  readonly from: IsolationTransaction;
  readonly to: IsolationTransaction;
  /** Why `from` precedes `to`. */
  readonly because: DependencyName;
  /** The object that the dependency is about, if there is one. */
  readonly key?: string;
  /**
   * The values of that object, formatted for display. `ww`: what `from` wrote, and what `to` wrote
   * over it; `wr`: what `to` read; `rw`: what `from` read, and what `to` wrote over that; `commit`:
   * what the third transaction read.
   */
  readonly values?: readonly string[];
  /** For `rw` on a list: no read shows what `to` appended. */
  readonly neverRead?: true;
  /** One sentence: `T1 appended 3 to key 5 after T2 had appended 2`. */
  readonly description: string;
}

/**
 * `ww`: its write was overwritten; `wr`: its write was read; `rw`: what it read was overwritten;
 * `process`: one client ran one after the other; `realtime`: it had completed before the other
 * began; `commit`: a third transaction's read shows that it committed first.
 */
export type DependencyName = 'ww' | 'wr' | 'rw' | 'process' | 'realtime' | 'commit';

export interface IsolationTransaction {
  /** The index of its invocation in the history. */
  readonly invokeIndex: number;
  readonly completeIndex: number | undefined;
  readonly process: ProcessId;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** Formatted for display: `append 5 3 · read 6 → [1, 2]`. */
  readonly description: string;
}
