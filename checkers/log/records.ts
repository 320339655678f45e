/**
 * Parses sends and polls of a partitioned log in either notation: `send` and `poll` with a key, or
 * transactions of `[send, key, …]` and `[poll, {key: …}]` as in Jepsen.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { truncatedJson } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { controlFunctions, type ConsumerCursor, trackConsumers } from './consumers.ts';

export interface Send {
  readonly operation: Operation;
  readonly key: string;
  readonly value: unknown;
  readonly offset: number | undefined;
}

export interface PolledRecord {
  readonly offset: number;
  readonly value: unknown;
}

export interface Poll {
  readonly operation: Operation;
  readonly key: string;
  /** Undefined if the consumer's position is unknown. */
  readonly cursor: ConsumerCursor | undefined;
  /** Whether it read to the end of the log, as asked, or found nothing more. */
  readonly isToEnd: boolean;
  /** In the order of the response. */
  readonly records: readonly PolledRecord[];
}

/** The operations on one key. Polls are included only if they succeeded. */
export interface LogOfKey {
  readonly sends: Send[];
  readonly polls: Poll[];
  /** The index of the first poll that may have consumed unknown records, or infinity. */
  firstLostResponse: number;
}

/** Groups sends and polls by key. Throws a `data` error for a malformed operation. */
export function logsIn(
  operations: readonly Operation[],
  consumersAlone: boolean,
): ReadonlyMap<string, LogOfKey> {
  const byKey = new Map<string, LogOfKey>();
  const logOf = (key: string): LogOfKey => {
    const log = byKey.get(key) ?? { sends: [], polls: [], firstLostResponse: Infinity };
    byKey.set(key, log);
    return log;
  };
  const consumers = trackConsumers(consumersAlone);
  for (const operation of operations) {
    const { outcome, invokeIndex } = operation;
    const cursor = consumers.cursorAt(operation);
    let isResponseLost = false;
    for (const [kind, key, value] of callsIn(operation)) {
      if (kind === 'send') logOf(key).sends.push(sendOf(operation, key, value));
      else if (outcome === 'ok')
        for (const [polled, records] of pollsIn(operation, key, value)) {
          const isToEnd = operation.input === 'to-end' || records.length === 0;
          logOf(polled).polls.push({ operation, key: polled, cursor, isToEnd, records });
        }
      // A poll of unknown outcome may have consumed records. So may a poll in a failed transaction,
      // because Kafka does not rewind a consumer whose transaction aborts.
      else if (outcome === 'info' || isCalls(operation.input)) {
        isResponseLost = true;
        logOf(key).firstLostResponse = Math.min(logOf(key).firstLostResponse, invokeIndex);
      }
    }
    consumers.advance(operation, isResponseLost);
  }
  // A poll without a key is filed under '', and may have consumed records of any key.
  const ofAnyKey = byKey.get('')?.firstLostResponse ?? Infinity;
  for (const log of byKey.values())
    log.firstLostResponse = Math.min(log.firstLostResponse, ofAnyKey);
  return byKey;
}

type Call = readonly [kind: 'send' | 'poll', key: string, value: unknown];

/** Parses the output of an `ok`, and the input of any other operation. */
function callsIn(operation: Operation): Call[] {
  const { f, key, input, output, outcome } = operation;
  const content = outcome === 'ok' ? output : input;
  if (controlFunctions.includes(f)) return [];
  if (f === 'send' && (key !== undefined || !isCalls(input)))
    return [['send', String(key ?? ''), outcome === 'ok' ? withValue(operation) : input]];
  if (f === 'poll' && !isCalls(content)) return [['poll', String(key ?? ''), content]];
  if (!isCalls(content))
    throw unexpectedValueError(operation, content, 'a list of [send, …] and [poll, …]');
  return content.map(([kind, first, second]) =>
    kind === 'send' ? ['send', String(first), second] : ['poll', '', first ?? {}],
  );
}

/** Whether the value is a transaction in Jepsen's notation. */
const isCalls = (value: unknown): value is [string, unknown, unknown][] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((each) => Array.isArray(each) && (each[0] === 'send' || each[0] === 'poll'));

/**
 * Normalises the result of an acknowledged send to `[offset, record]`. The send may have returned
 * that pair, its offset alone, or neither, in which case the offset is null.
 */
function withValue(operation: Operation): unknown {
  const { input, output, completeIndex } = operation;
  if (output === null || output === undefined || Number.isSafeInteger(output))
    return [output ?? null, input];
  if (Array.isArray(output) && JSON.stringify(output[1]) !== JSON.stringify(input))
    throw unexpectedValueError(
      operation,
      output,
      `[offset, ${truncatedJson(input)}]`,
      completeIndex,
    );
  return output;
}

function sendOf(operation: Operation, key: string, content: unknown): Send {
  if (operation.outcome !== 'ok' || !Array.isArray(content))
    return { operation, key, value: content, offset: undefined };
  const [offset, value] = content as [unknown, unknown];
  if (offset === null) return { operation, key, value, offset: undefined };
  if (!Number.isSafeInteger(offset))
    throw unexpectedValueError(operation, content, '[offset, value]');
  return { operation, key, value, offset: offset as number };
}

/** A list of records of the operation's key, or a map from key to such lists. */
function pollsIn(operation: Operation, key: string, response: unknown): [string, PolledRecord[]][] {
  const isMap = typeof response === 'object' && response !== null && !Array.isArray(response);
  const lists: [string, unknown][] = isMap ? Object.entries(response) : [[key, response]];
  return lists.map(([polled, records]) => {
    if (!Array.isArray(records))
      throw unexpectedValueError(operation, response, 'a list of [offset, value]');
    return [polled, records.map((record: unknown) => recordOf(operation, record))];
  });
}

function recordOf(operation: Operation, record: unknown): PolledRecord {
  const [offset, value] = Array.isArray(record) ? (record as unknown[]) : [];
  if (!Number.isSafeInteger(offset))
    throw unexpectedValueError(operation, record, '[offset, value]');
  return { offset: offset as number, value };
}
