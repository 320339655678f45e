/** A session with the leader of the partition that holds all logs. A record's key is its log. */
import type { LogRecord } from '../../../workloads/log.ts';
import { storedNumber } from '../../core/data/padded-value.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import { info } from '../../core/seams/client.ts';
import type { PadValue } from '../../core/seams/system.ts';
import type { StockSession } from '../stock-client.ts';
import { brokerErrorOf, type KafkaConnection, type KafkaDriver } from './driver.ts';

export const topic = 'dsp';
const partition = 0;
const replicationMsMax = 30_000;
const fetchBytesMax = 50_000_000;

/**
 * A session fetches each record once. A log only grows during a leader's epoch, and the broker
 * refuses a fetch for another epoch, so what was fetched cannot hide a truncation.
 */
export function kafkaSession(
  { produceV7, fetchV10 }: KafkaDriver,
  connection: KafkaConnection,
  { acks, leaderEpoch }: { readonly acks: 1 | -1; readonly leaderEpoch: number },
  pad?: PadValue,
): StockSession {
  const logs = new Map<string, LogRecord[]>();
  let nextOffset = 0;

  async function send<T>(request: () => Promise<T>): Promise<T> {
    if (!connection.isConnected()) throw new SessionError('not-sent');
    return await request().catch((error: unknown) => Promise.reject(classifyKafkaError(error)));
  }

  async function append(log: string, record: number): Promise<number> {
    const value = Buffer.from(String(pad?.(log, record) ?? record));
    const message = { topic, partition, key: Buffer.from(log), value };
    const { responses } = await send(() =>
      produceV7.api.async(connection, acks, replicationMsMax, [message]),
    );
    return Number(responses[0].partitionResponses[0].baseOffset);
  }

  /** Fetches from one segment at most. Resolves to the offset at which the partition ends. */
  async function fetchMore(): Promise<number> {
    const wanted = {
      partition,
      fetchOffset: BigInt(nextOffset),
      partitionMaxBytes: fetchBytesMax,
      currentLeaderEpoch: leaderEpoch,
    };
    const topics = [{ topicId: topic, partitions: [wanted] }];
    // It waits for no further records, and has no fetch session.
    const { responses } = await send(() =>
      fetchV10.api.async(connection, 0, 0, fetchBytesMax, 0, 0, -1, topics, []),
    );
    const { records: batches, highWatermark } = responses[0].partitions[0];
    for (const { firstOffset, records } of batches ?? [])
      for (const { offsetDelta, key, value } of records) {
        const offset = Number(firstOffset) + offsetDelta;
        const log = logs.get(String(key)) ?? [];
        log.push([offset, storedNumber(String(key), String(value))]);
        logs.set(String(key), log);
        nextOffset = offset + 1;
      }
    return Number(highWatermark);
  }

  async function read(log: string, fromOffset: number): Promise<LogRecord[]> {
    const endOffset = await fetchMore();
    for (let reached = nextOffset; reached < endOffset; reached = nextOffset) {
      await fetchMore();
      if (nextOffset === reached) throw new Error(`no record at offset ${reached} of ${endOffset}`);
    }
    return (logs.get(log) ?? []).filter(([offset]) => offset >= fromOffset);
  }

  return {
    'append-to-log': append,
    'read-log': read,
    'add-to-set': async (set, element) => void (await append(set, element)),
    'read-set': async (set) => (await read(set, 0)).map(([, element]) => element),
  };
}

/**
 * `NOT_LEADER_OR_FOLLOWER` looks definite and is not: a leader also sends it if it is deposed after
 * the append, while it waits for its followers (`checkEnoughReplicasReachOffset` in Kafka).
 */
export function classifyKafkaError(thrown: unknown): Error {
  const error = brokerErrorOf(thrown);
  if (error === undefined) return new SessionError('connection-lost');
  if (error === 'NOT_ENOUGH_REPLICAS') return new SessionError('no-quorum', error);
  if (error === 'NOT_LEADER_OR_FOLLOWER') return new SessionError('leader-changed');
  return info(error);
}
