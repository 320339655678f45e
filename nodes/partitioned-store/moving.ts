/**
 * Moves partitions between data nodes: the sender's and the receiver's side. The core (the three
 * nodes that run consensus) stores the map of partitions, and a move begins when the map names a
 * receiver, `to`, for a partition. The owner then:
 *
 * (1) asks the receiver whether it accepts, with an empty part 0; (2) stops accepting work on the
 * partition, and waits until no transaction holds its keys ("drain"); (3) sends the keys' versions
 * in parts, each of which the receiver makes durable; (4) records `given` in its own log; and (5)
 * asks the core to make the receiver the owner. If an earlier step fails, it asks the core to
 * cancel the move instead.
 *
 * Both sides must hold their lease in the core. `patterns/fixed-partitions` has the reasons.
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

/** A partition for which the map names a receiver. */
type Offered = Assigned & { readonly to: NodeId };

/** How often the owner checks for partitions that it has to hand over. */
const pollMs = 50;
/**
 * How long the owner waits for transactions to release the partition's keys before it gives up the
 * move. They normally take milliseconds, but one that is in doubt may take arbitrarily long, and
 * the partition accepts no other work meanwhile.
 */
const drainMsMax = 250;
/** A part ends with the version that takes it to this size. */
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
   * Whether this node holds the lease that allows it to move partitions. The trace event comes
   * before the check, because the node may be paused between the two: a lease that is still held
   * afterwards was also held at the traced time.
   */
  const mayReassign = (): boolean => {
    env.trace('lease-consulted', { lease: lease.name, token: lease.token });
    return parts.permissions.mayReassign(lease.isHeld);
  };
  /** Sends one part; resolves with whether the receiver accepted it in time. */
  const sendPart = async (to: NodeId, part: Arriving): Promise<boolean> => {
    // The id comes from the clock, because a counter would restart with the node, and an old reply
    // might then match a new request.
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
    if (!(await sendPart(to, { ...part, part: 0, versions: [] }))) return false;
    const isInPartition = (key: string): boolean => partitions.partitionOf(key)?.start === start;
    partitions.sending.add(start);
    try {
      if (!(await parts.drain(env, locks, isInPartition, drainMsMax))) return false;
      let count = 0;
      for (const versions of inParts(values.versionsOf(isInPartition)))
        if (!(await sendPart(to, { ...part, part: ++count, versions }))) return false;
      if (!mayReassign()) return false;
      await appendDurably({ kind: 'given', start, change });
      return true;
    } finally {
      partitions.sending.delete(start);
    }
  };
  /**
   * Transfers the partition unless that is done, and asks the core to finish or cancel the move.
   */
  const completeHandover = async (partition: Offered): Promise<void> => {
    inProgress.add(partition);
    const isTransferred = holdings.hasGiven(partition) || (await transfer(partition));
    const owner = isTransferred ? partition.to : partition.owner;
    await core.reassign({ from: partition, owner }).catch(ignoreSessionError);
    // If the request took effect, the map has a new state by then. Otherwise `poll` tries again.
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

  /** The receiver's side: replies true once the part is on disk, or false to refuse it. */
  const receivePart = (part: Arriving, reply: (isTaken: boolean) => void): void => {
    const known = holdings.map.find(({ start }) => start === part.start);
    const isOfOutdatedState = known !== undefined && known.change > part.change;
    if (isLeaving || isOfOutdatedState || !mayReassign()) return reply(false);
    env.trace('reassigned', { partition: part.start, as: 'receiver' });
    if (part.part === 0) return reply(true);
    if (!holdings.isNext(part)) return reply(false);
    log.append({ kind: 'arrived', ...part }, () => reply(true));
  };

  env.after(pollMs, poll);
  return {
    receive(from, message) {
      const { kind, question: requestId } = message;
      if (kind === 'handed-over') waiting.complete(requestId, message.isTaken);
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
