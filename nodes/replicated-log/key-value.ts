/**
 * The key-value store: the state produced by the log's commands, the same on every node from the
 * same entries.
 *
 * A key that was never written has the value null, and counts as 0. Whether a compare-and-set
 * succeeds is decided when its entry is applied, because only then is the value known.
 */
import type { Value } from '../../src/core/seams/system.ts';
import type { ClientReply } from '../kit/requests.ts';
import type {
  IdempotentReceiver,
  RequestId,
} from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import type { ChangeEvent } from '../patterns/state-watch/change-history.ts';
import type { LogEntry, LogIndex } from '../patterns/write-ahead-log/entry.ts';
import type { PerformLeaseCall } from './lease-calls.ts';
import type { Change, Command } from './messages.ts';

export interface KeyValueStore extends ReplicatedState<SavedValues> {
  get(key: string): Value;
  /** All keys with this prefix, and their values. */
  getAll(prefix: string): SavedValues;
  /** The reply to the command's request; undefined for a command without a client. */
  apply(entry: LogEntry<Command>): ClientReply | undefined;
  /** The reply to a request that has been applied, if it is still kept. */
  replyTo(request: RequestId): ClientReply | undefined;
}

export type SavedValues = readonly (readonly [key: string, Value])[];

export function keyValueStore(
  receiver: IdempotentReceiver<ClientReply>,
  performLeaseCall: PerformLeaseCall,
  changed: (event: ChangeEvent) => void,
): KeyValueStore {
  const values = new Map<string, Value>();
  const get = (key: string): Value => values.get(key) ?? null;
  const set = (at: LogIndex, key: string, value: Value): void => {
    values.set(key, value);
    changed([at, key, value]);
  };

  const execute = (at: LogIndex, change: Change): ClientReply => {
    switch (change.call) {
      case 'put':
        set(at, change.key, change.value);
        return { ok: true, value: at };
      case 'compare-and-set': {
        const isFrom = get(change.key) === change.from;
        if (isFrom) set(at, change.key, change.to);
        return { ok: true, value: isFrom };
      }
      case 'add': {
        const sum = Number(get(change.key)) + change.amount;
        if (!Number.isSafeInteger(sum)) return { ok: false, code: 'bad-request' };
        set(at, change.key, sum);
        return { ok: true, value: sum };
      }
      case 'acquire-lease':
      case 'renew-lease':
      case 'release-lease':
      case 'revoke-lease':
      case 'write-with-token':
        return performLeaseCall(at, change);
    }
  };

  return {
    get,
    getAll: (prefix) => [...values].filter(([key]) => key.startsWith(prefix)),
    replyTo: (request) => receiver.replyTo(request),
    apply({ index, command }) {
      if (command.call === 'no-op') return undefined;
      return receiver.receive(index, command, () => {
        const reply = execute(index, command);
        return reply.ok ? { ...reply, at: index } : reply;
      });
    },
    save: () => [...values],
    load(saved) {
      values.clear();
      for (const [key, value] of saved) values.set(key, value);
    },
  };
}
