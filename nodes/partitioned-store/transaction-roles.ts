/**
 * A node's roles in transactions: coordinator for its clients, participant for the keys it owns.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { timesPerMs } from '../patterns/hybrid-clock/hybrid-clock.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import { makeLocks, type Locks } from '../patterns/two-phase-commit/locks.ts';
import type { Coordinator } from '../patterns/two-phase-commit/two-phase-commit.ts';
import type { Env } from '../sdk/env.ts';
import type { ReadReply, TimedValue, TransactionMessage } from './messages.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import type { Partitions } from './partitions.ts';
import { serveRead, reading as makeReading, type OwnerReads } from './reading.ts';
import type { TransactionStep } from './steps.ts';
import type { Storage } from './storage.ts';
import type { StoreClock } from './store-clock.ts';

export interface TransactionRoles {
  readonly coordinator: Coordinator<readonly TransactionStep[], readonly TimedValue[]>;
  readonly reading: OwnerReads;
  readonly locks: Locks;
  /** Passes a member's message to the role that handles it. */
  receive(from: NodeId, message: TransactionMessage): void;
}

export interface RolesOptions {
  readonly incarnation: number;
  readonly options: Options;
  readonly parts: Parts;
  readonly storeClock: StoreClock;
  readonly storage: Storage;
  readonly partitions: Pick<Partitions, 'takesWorkOn'>;
  /** False if nothing was sent. */
  readonly send: (to: NodeId, message: TransactionMessage) => boolean;
}

export function transactionRoles(
  env: Env,
  { incarnation, options, parts, storeClock, storage, partitions, send }: RolesOptions,
): TransactionRoles {
  const { values, table, log } = storage;
  const { clock, waits } = storeClock;
  const locks = makeLocks();
  /** The earliest time whose versions are still kept. */
  const keptFrom = (): number => clock.now - options['history-ms'] * timesPerMs;
  let ids = 0;
  const nextId = (): string => `${env.node}.${incarnation}.${++ids}`;
  const waiting = requestWaitingList<string, ReadReply['seen']>(env, {
    expiryMs: options['prepare-timeout-ms'],
    sizeMax: options['transactions-max'],
    done: [],
  });
  const common = { table, write: log.append, send, retryMs: options['retry-ms'] };
  const reading = makeReading({ nextId, waiting, send });
  const participant = parts.participant(env, { ...common, resource: values, locks });
  const coordinator = parts.coordinator<readonly TransactionStep[], readonly TimedValue[]>(env, {
    ...common,
    nextId,
    tick: () => clock.tick(),
    prepareMsMax: options['prepare-timeout-ms'],
  });
  /** False for a `prepare` or `read` of keys that this node does not own, or is handing over. */
  const takesWork = (message: TransactionMessage): boolean => {
    if (message.kind === 'prepare') return partitions.takesWorkOn(values.keysOf(message.work));
    return message.kind !== 'read' || partitions.takesWorkOn(message.keys);
  };
  const refuse = (from: NodeId, message: TransactionMessage): void => {
    if (message.kind === 'prepare')
      send(from, { kind: 'refused', transaction: message.transaction });
    else if (message.kind === 'read')
      send(from, { kind: 'read-answer', question: message.question, seen: 'not mine' });
  };
  return {
    coordinator,
    reading,
    locks,
    receive(from, message) {
      const { kind } = message;
      // An overloaded node drops the request, and the sender times out.
      if ((kind === 'prepare' || kind === 'read') && locks.size >= options['transactions-max'])
        return;
      if (!takesWork(message)) refuse(from, message);
      else if (kind === 'read')
        serveRead({ locks, values, keptFrom }, message, (reply) => void send(from, reply));
      else if (kind === 'read-answer') reading.receive(message);
      else if (kind === 'prepared' || kind === 'committed' || kind === 'refused')
        coordinator.receive(from, message);
      else if (kind === 'commit')
        waits.beforeCommit(message.at, () => participant.receive(from, message));
      else participant.receive(from, message);
    },
  };
}
