/**
 * Maelstrom's `kafka` workload: one log per key. A client is assigned some keys, polls them from
 * their committed offsets, and commits what it has received. At the end it reads every log from the
 * beginning.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { Generator, OperationSpec } from '../../src/core/seams/generator.ts';
import type { MessageCalls } from '../../src/core/seams/stdio.ts';
import type { Performs } from '../../src/core/seams/workload.ts';
import { inOrder } from '../../src/core/generator/operations.ts';
import { drawnFromPool, poolOptions, poolSizeOf } from './key-pool.ts';
import { atTheEnd, call, forms, maelstromWorkload, objectValidator } from './requests.ts';

type LogRecord = readonly [offset: number, message: unknown];

interface Assignment {
  readonly keys: readonly string[];
  readonly from: 'committed' | 'beginning';
}

const poll: OperationSpec = { f: 'poll', value: null };
const assign = (value: Assignment): OperationSpec => ({ f: 'assign', value });
/** The value of a poll that repeats until the logs have no more records, and commits nothing. */
const toEnd = 'to-end';

export const kafka = maelstromWorkload('kafka', {
  description: 'logs with offsets: no record lost, moved or skipped',
  options: poolOptions,
  generator: ({ random, options }) =>
    drawnFromPool(random, options, (pool, drawn) => {
      // Of eight operations, one assigns keys, three poll, and four send.
      const kind = drawn.integer(1, 8);
      if (kind === 1) {
        const keys = Array.from({ length: drawn.integer(1, 4) }, () => String(pool.key()));
        return assign({ keys: [...new Set(keys)], from: 'committed' });
      }
      if (kind <= 4) return poll;
      const [key, value] = pool.write();
      return { f: 'send', key: String(key), value };
    }),
  // A short probe of whether the system works: each kind of operation once.
  trial: (unique) =>
    inOrder([
      { f: 'send', key: String(unique), value: 1 },
      assign({ keys: [String(unique)], from: 'committed' }),
      poll,
    ]),
  finalReads: (keys) => atTheEnd(readAll(keys)),
  client: consumerAndProducer,
  checks(options) {
    // Refuses invalid values before the run starts.
    poolSizeOf(options);
    return [{ checker: 'log', options: { consumersAlone: true } }];
  },
});

/** How many keys one final poll covers. It is few, because each may take several requests. */
const keysAtOnce = 20;

function readAll(all: readonly Key[]): Generator {
  const operations: OperationSpec[] = [];
  for (let start = 0; start < all.length; start += keysAtOnce) {
    const keys = all.slice(start, start + keysAtOnce).map(String);
    operations.push(assign({ keys, from: 'beginning' }), { f: 'poll', value: toEnd });
  }
  return inOrder(operations);
}

// Validators for the fields of responses.
const isRecord = (record: unknown): boolean =>
  Array.isArray(record) && record.length === 2 && Number.isSafeInteger(record[0]);
const msgs = objectValidator(
  'an object with a list of [offset, message] for each key',
  (records) => records === null || (Array.isArray(records) && records.every(isRecord)),
);
const committed = objectValidator(
  'an object with a whole number for each key',
  Number.isSafeInteger,
);

function consumerAndProducer(session: MessageCalls): Performs {
  /** By assigned key: the offset to read next. */
  let positions = new Map<string, number>();
  const pollOnce = async (
    offsets: ReadonlyMap<string, number>,
    signal: AbortSignal,
  ): Promise<[string, LogRecord[]][]> => {
    const response = await call(
      session,
      { type: 'poll', offsets: Object.fromEntries(offsets) },
      { msgs },
      signal,
    );
    const byKey = (response['msgs'] ?? {}) as Readonly<Record<string, LogRecord[] | null>>;
    return Array.from(offsets.keys(), (key) => [key, byKey[key] ?? []]);
  };
  return {
    async send({ key, value }, signal) {
      const request = { type: 'send', key, msg: value };
      const response = await call(session, request, { offset: forms.wholeNumber }, signal);
      return response['offset'];
    },
    async assign({ value }, signal) {
      const { keys, from } = value as Assignment;
      positions = new Map();
      const response =
        from === 'beginning'
          ? undefined
          : await call(
              session,
              { type: 'list_committed_offsets', keys },
              { offsets: committed },
              signal,
            );
      const offsets = (response?.['offsets'] ?? {}) as Readonly<Record<string, number>>;
      positions = new Map(keys.map((key) => [key, Math.max(0, offsets[key] ?? 0)]));
      return from === 'beginning' ? value : { keys, from, offsets: Object.fromEntries(positions) };
    },
    async poll({ value }, signal) {
      const polled = new Map(Array.from(positions.keys(), (key) => [key, [] as LogRecord[]]));
      const next = new Map(positions);
      // `pending` has the keys to request in the next round: for a poll to the end, those whose
      // offset advanced.
      for (let pending = positions; pending.size > 0;) {
        const requested = pending;
        pending = new Map();
        for (const [key, records] of await pollOnce(requested, signal)) {
          polled.set(key, polled.get(key)!.concat(records));
          const after = (records.at(-1)?.[0] ?? -1) + 1;
          if (after <= requested.get(key)!) continue;
          next.set(key, after);
          if (value === toEnd) pending.set(key, after);
        }
      }
      // For each key that advanced, commit the offset of the last record received.
      const toCommit = [...next].flatMap(([key, offset]) =>
        offset > positions.get(key)! ? [[key, offset - 1]] : [],
      );
      if (value !== toEnd && toCommit.length > 0)
        await call(
          session,
          { type: 'commit_offsets', offsets: Object.fromEntries(toCommit) },
          {},
          signal,
        );
      positions = next;
      return Object.fromEntries(polled);
    },
  };
}
