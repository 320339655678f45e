/**
 * Moves partitions between data nodes: the sender's and the receiver's side. The protocol and the
 * order of its steps are described in `patterns/fixed-partitions`.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { ask } from '../kit/ask.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import type { Assigned } from '../patterns/fixed-partitions/assigned.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import type { Locks } from '../patterns/two-phase-commit/locks.ts';
import type { Env } from '../sdk/env.ts';
import { ignoreSessionError, type CoreLease } from './core-lease.ts';
import type { CoreClient } from './core-client.ts';
import type { Arriving, HandedOver, HandOver, KeyVersion } from './messages.ts';
import type { Options } from './options.ts';
import type { Partitions } from './partitions.ts';
import type { Parts } from './parts.ts';
import type { Storage } from './storage.ts';

export interface Moving {
  readonly receive: (from: NodeId, message: HandOver | HandedOver) => void;
  /** Called when the node leaves the cluster: it accepts no more partitions. */
  leave(): void;
}

export interface MovingOptions {
  readonly options: Options;
  readonly parts: Parts;
  readonly clock: LamportClock;
  readonly storage: Storage;
  readonly partitions: Partitions;
  readonly locks: Locks;
  readonly core: CoreClient;
  readonly lease: CoreLease;
  readonly send: (to: NodeId, message: HandOver | HandedOver) => boolean;
}

type Offered = Assigned & { readonly to: NodeId };

/** How often the owner checks for partitions that it has to hand over. */
const pollMs = 50;
/**
 * Work on a partition takes milliseconds. A transaction in doubt may take arbitrarily long, and
 * other transactions should not wait for it.
 */
const drainMsMax = 250;
const partBytesMax = 256 * 1024;

export function moving(env: Env, context: MovingOptions): Moving {
  const { options, parts, clock, storage, partitions, locks, core, lease, send } = context;
  const { holdings, values, log } = storage;
  const waiting = requestWaitingList<number, boolean>(env, {
    expiryMs: options['prepare-timeout-ms'],
    sizeMax: Infinity,
    done: true,
  });
  /** The states of partitions whose handover is in progress. */
  const inProgress = new Set<Assigned>();
  let isLeaving = false;

  /**
   * The lease is checked after the trace has the time, because the node may be paused in between.
   */
  const mayReassign = (): boolean => {
    env.trace('lease-consulted', { lease: lease.name, token: lease.token });
    return parts.permissions.mayReassign(lease.isHeld);
  };
  const handOver = async (to: NodeId, part: Arriving): Promise<boolean> => {
    // A counter would restart with the node, and an old reply might match a new request.
    const requestId = clock.tick();
    const isTaken = await ask(waiting, requestId, () =>
      send(to, { kind: 'hand-over', question: requestId, part }),
    );
    return isTaken ?? false;
  };
  const appendDurably = (record: Parameters<typeof log.append>[0]): Promise<void> =>
    new Promise((resolve) => log.append(record, resolve));

  /**
   * Resolves with whether the receiver has everything and the owner has committed to the handover.
   */
  const transfer = async ({ start, change, to }: Offered): Promise<boolean> => {
    const begun = clock.tick();
    const part = { start, change, begun };
    if (!mayReassign()) return false;
    env.trace('reassigned', { partition: start, as: 'owner' });
    if (!(await handOver(to, { ...part, part: 0, versions: [] }))) return false;
    const isInPartition = (key: string): boolean => partitions.partitionOf(key)?.start === start;
    partitions.sending.add(start);
    try {
      if (!(await parts.drain(env, locks, isInPartition, drainMsMax))) return false;
      let count = 0;
      for (const versions of inParts(values.versionsOf(isInPartition)))
        if (!(await handOver(to, { ...part, part: ++count, versions }))) return false;
      if (!mayReassign()) return false;
      await appendDurably({ kind: 'given', start, change });
      return true;
    } finally {
      partitions.sending.delete(start);
    }
  };
  const completeHandover = async (partition: Offered): Promise<void> => {
    inProgress.add(partition);
    const isTransferred = holdings.hasGiven(partition) || (await transfer(partition));
    const owner = isTransferred ? partition.to : partition.owner;
    await core.reassign({ from: partition, owner }).catch(ignoreSessionError);
    // The map shows whether it succeeded; otherwise the owner tries again.
    env.after(options['retry-ms'], () => inProgress.delete(partition));
  };
  const poll = (): void => {
    for (const partition of holdings.map)
      if (needsHandover(partition)) void completeHandover(partition);
    env.after(pollMs, poll);
  };
  const needsHandover = (partition: Assigned): partition is Offered =>
    partition.owner === env.node &&
    partition.to !== undefined &&
    !inProgress.has(partition) &&
    !holdings.isSplitting(partition) &&
    (holdings.hasGiven(partition) || parts.permissions.mayReassign(lease.isHeld));

  const receivePart = (part: Arriving, reply: (isTaken: boolean) => void): void => {
    const known = holdings.map.find(({ start }) => start === part.start);
    const isLate = known !== undefined && known.change > part.change;
    if (isLeaving || isLate || !mayReassign()) return reply(false);
    env.trace('reassigned', { partition: part.start, as: 'receiver' });
    if (part.part === 0) return reply(true);
    if (!holdings.isNext(part)) return reply(false);
    log.append({ kind: 'arrived', ...part }, () => reply(true));
  };

  env.after(pollMs, poll);
  return {
    receive(from, message) {
      const { kind, question: requestId } = message;
      if (kind === 'handed-over') waiting.answer(requestId, message.isTaken);
      else
        receivePart(message.part, (isTaken) =>
          send(from, { kind: 'handed-over', question: requestId, isTaken }),
        );
    },
    leave: () => void (isLeaving = true),
  };
}

/** Yields at least one part, and each fits into a frame. */
function* inParts(versions: readonly KeyVersion[]): Generator<readonly KeyVersion[]> {
  let part: KeyVersion[] = [];
  let bytes = 0;
  for (const version of versions) {
    part.push(version);
    bytes += JSON.stringify(version).length;
    if (bytes < partBytesMax) continue;
    yield part;
    part = [];
    bytes = 0;
  }
  yield part;
}
