/**
 * The `log` workload: records are appended to logs, and every client reads each log from the start
 * to its end.
 *
 * A client continues from its position, and starts over with a new connection. Detects acknowledged
 * records that are lost, two records at one offset, one record at two, and a log that went back.
 * Nothing that spans keys is checked.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { recoveryAttempts, readEveryKey, operationsOnKeys } from './objects.ts';
import { appended, listIn, readModifyWrite } from './read-modify-write.ts';
import { swapCalls, type SwapCalls } from './register-calls.ts';

export interface LogCalls {
  /** Resolves to the record's offset. */
  'append-to-log'(log: string, record: number, signal: AbortSignal): Promise<number>;
  /** Resolves to records from that offset on, not necessarily all of them. */
  'read-log'(log: string, fromOffset: number, signal: AbortSignal): Promise<readonly LogRecord[]>;
}

export type LogRecord = readonly [offset: number, record: number];

/** The value of a poll that reads until the log has no more records. */
const toEnd = 'to-end';

const calls: CallTable<LogCalls> = {
  'append-to-log': {
    takes: 'log, record',
    description: 'appends the record and returns its offset',
    returns: returns.number,
  },
  'read-log': {
    takes: 'log, fromOffset',
    description: 'reads the records from an offset on; an empty list is the end of the log',
    readOnly: true,
    returns: {
      description: 'a list of [offset, record]',
      accepts: (value) =>
        Array.isArray(value) &&
        value.every((each) => returns.numbers.accepts(each) && (each as unknown[]).length === 2),
    },
  },
};

export const log = {
  name: 'log',
  description: 'records appended to logs and read in order: none lost, moved or skipped',
  options: {},
  calls,

  // For systems without logs: one register holds the whole list, changed by compare-and-set.
  substitute: {
    calls: swapCalls,
    build: (session: SwapCalls): LogCalls => ({
      'append-to-log': async (key, record, signal) =>
        (await readModifyWrite(session, key, signal, (value) => ({
          to: appended(value, record),
          result: listIn(value).length,
        })))!,
      async 'read-log'(key, fromOffset, signal) {
        const records = listIn(await session.get(key, signal));
        return records.slice(fromOffset).map((record, i) => [fromOffset + i, record]);
      },
    }),
  },

  // Uses a few keys at a time. `n` counts a key's operations, so its written values are unique.
  generator: ({ random }) =>
    operationsOnKeys(random, (drawn, n) =>
      drawn.chance(0.5) ? { f: 'send', value: n } : { f: 'poll', value: null },
    ),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'send', value }), 'poll'),

  finalReads: ({ random }, keys) => readEveryKey(random, keys, 'poll', () => toEnd),
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'send', key, value }),

  client(session) {
    // By log, the offset at which this client continues.
    const nextOffsets = new Map<string, number>();
    return {
      send: ({ key, value }, signal) =>
        session['append-to-log'](String(key), Number(value), signal),
      async poll({ key, value }, signal) {
        const name = String(key);
        const batches: (readonly LogRecord[])[] = [];
        let from = nextOffsets.get(name) ?? 0;
        for (let isMore = true; isMore;) {
          const records = await session['read-log'](name, from, signal);
          // The offset after the last record, or `from` again if there was none.
          const next = (records.at(-1)?.[0] ?? from - 1) + 1;
          // A poll to the end repeats only while the offset advances. Otherwise it would loop
          // forever on a system that ignores the offset and returns the same records.
          isMore = value === toEnd && next > from;
          // A later batch without progress is empty or a repetition, and is dropped.
          if (isMore || batches.length === 0) batches.push(records);
          from = next;
        }
        nextOffsets.set(name, from);
        return batches.flat();
      },
    };
  },

  checks: () => [{ checker: 'log', options: { consumersAlone: true } }],
} satisfies Workload<LogCalls>;
