/**
 * Scans: reads all keys of a range, on all their owners, as of one time.
 *
 * The time must be later than every write that was acknowledged before the scan began, and the
 * clock of the scanning node may be behind. So all owners are asked twice: first for their time,
 * once the transactions that held keys of the range are over; then for the keys' values at the
 * latest of these times. Later writes have later times, because the owners' clocks have passed it
 * by then.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { ask } from '../kit/ask.ts';
import { timesPerMs } from '../patterns/hybrid-clock/hybrid-clock.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import { isInSpan } from '../patterns/key-range-partitions/scan-pieces.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { Locks } from '../patterns/two-phase-commit/locks.ts';
import type { Env } from '../sdk/env.ts';
import type { Refusal, KeyValueRow, ScanReply, Scanned, ScanRequest } from './messages.ts';
import type { Options } from './options.ts';
import type { Partitions } from './partitions.ts';
import type { Parts } from './parts.ts';
import type { Storage } from './storage.ts';

export interface Scanning {
  /** Rejects with a SessionError if a part of the range was not read. */
  readonly scan: (from: string, to: string) => Promise<Scanned>;
  receive(from: NodeId, message: ScanRequest | ScanReply): void;
}

export interface ScanningOptions {
  readonly incarnation: number;
  readonly options: Options;
  readonly parts: Pick<Parts, 'cutScan' | 'spanToRead'>;
  readonly clock: LamportClock;
  readonly storage: Pick<Storage, 'values' | 'holdings'>;
  readonly partitions: Partitions;
  readonly locks: Locks;
  /** False if nothing was sent. */
  readonly send: (to: NodeId, message: ScanRequest | ScanReply) => boolean;
}

/** The most rows that a scan may return. Even at maximum length they fit into one frame. */
const rowsMax = 500;

export function scanning(env: Env, context: ScanningOptions): Scanning {
  const { incarnation, options, parts, clock, storage, partitions, locks, send } = context;
  const { holdings, values } = storage;
  const waiting = requestWaitingList<string, ScanReply['answer']>(env, {
    expiryMs: options['prepare-timeout-ms'],
    sizeMax: options['transactions-max'],
    // Required by the waiting list as its empty reply; scans always have a real one.
    done: 'partition-moving',
  });
  let requestCount = 0;

  const askOwner = async (
    owner: NodeId,
    query: Pick<ScanRequest, 'keys' | 'pieces' | 'at'>,
  ): Promise<Scanned> => {
    const requestId = `scan/${env.node}.${incarnation}.${++requestCount}`;
    const result = await ask(waiting, requestId, () =>
      send(owner, { kind: 'scan', question: requestId, ...query }),
    );
    if (result === undefined) throw new SessionError('read-unanswered');
    if (typeof result === 'string') throw new SessionError(result);
    return result;
  };
  const scan = async (from: string, to: string): Promise<Scanned> => {
    const keys = { from, until: to };
    if (holdings.map.length < options.partitions) throw new SessionError('partition-moving');
    // The part of the map to read. Hashing scatters a range of keys, so then it is the whole map.
    const span = options.hasRanges ? keys : { from: '', until: null };
    const byOwner = Map.groupBy(
      parts.cutScan(holdings.map, span),
      ({ partition }) => partition.owner,
    );
    const askAll = (at?: number): Promise<Scanned[]> =>
      Promise.all(
        [...byOwner].map(([owner, cut]) => {
          const pieces = cut.map(({ from, until }) => ({ from, until }));
          return askOwner(owner, { keys, pieces, ...(at === undefined ? {} : { at }) });
        }),
      );
    // The two rounds: agree on a time, then read at that time.
    const time = Math.max(clock.now, ...(await askAll()).map((scanned) => scanned.time));
    const rows = (await askAll(time)).flatMap((scanned) => scanned.rows);
    if (rows.length > rowsMax) throw new SessionError('too-many-rows');
    return { time, rows: rows.toSorted(([a], [b]) => (a < b ? -1 : 1)) };
  };

  /** The owner's side of both rounds. */
  const serveScan = (
    { question: requestId, keys, pieces, at }: ScanRequest,
    reply: (result: ScanReply['answer']) => void,
  ): void => {
    if (!partitions.takesWorkIn(pieces)) return reply('partition-moving');
    const spansToRead = pieces.map((piece) => parts.spanToRead(holdings.map, piece));
    const isInScan = (key: string): boolean =>
      isInSpan(keys, key) && spansToRead.some((span) => isInSpan(span, partitions.positionOf(key)));
    // The locks are taken only to wait for the transactions that hold or await keys of the range.
    locks.acquire(requestId, [...locks.wanted()].filter(isInScan), () => {
      locks.release(requestId);
      reply(at === undefined ? { time: clock.now, rows: [] } : rowsAt(at, isInScan));
    });
  };
  const rowsAt = (at: number, isInScan: (key: string) => boolean): Scanned | Refusal => {
    if (at < clock.now - options['history-ms'] * timesPerMs) return 'snapshot-discarded';
    const rows = values
      .keys(isInScan)
      .map((key): KeyValueRow => [key, values.at(key, at).value])
      .filter(([, value]) => value !== null);
    return rows.length > rowsMax ? 'too-many-rows' : { time: at, rows };
  };
  return {
    scan,
    receive(from, message) {
      const { question: requestId } = message;
      if (message.kind === 'scanned') waiting.complete(requestId, message.answer);
      else
        serveScan(
          message,
          (result) => void send(from, { kind: 'scanned', question: requestId, answer: result }),
        );
    },
  };
}
