/** Adds a note if dsp blocked calls out of the cluster: the code behind them was not tested. */
import {
  type BlockedCall,
  callsBlocked,
  describeBlocked,
} from '../../src/core/model/blocked-calls.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { fieldOf } from './marks.ts';

export function blockedCallNotes(marks: readonly Entry[]): Finding[] {
  const mark = marks.find(({ process, f }) => process === phaseProcess && f === callsBlocked);
  const calls = mark && fieldOf(mark, 'calls');
  if (mark === undefined || !Array.isArray(calls) || !calls.every(isCall)) return [];
  const summary = describeBlocked(calls);
  return [{ type: callsBlocked, kind: 'note', summary, entries: [mark.index], details: { calls } }];
}

const isCall = (value: unknown): value is BlockedCall =>
  typeof (value as Partial<BlockedCall> | null)?.host === 'string';
