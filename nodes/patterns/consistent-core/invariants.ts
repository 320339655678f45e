/**
 * The guarantees of a consistent core: a few nodes that run consensus, and assign partitions to
 * data nodes. Each data node holds a lease in the core. Events are ordered by true time, not by the
 * nodes' clocks.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';
import { partitionName, type HandoverState } from '../fixed-partitions/fixed-partitions.ts';

const leaseEvents = ['started', 'lease-consulted', 'reassigned', 'lease-revoked'] as const;

/** A lease ends when the first node of the core has revoked it. */
export const moversHaveLeases = eventInvariant<(typeof leaseEvents)[number]>({
  name: 'movers-have-leases',
  description: 'a node whose lease is over takes no part in moving partitions',
  reads: leaseEvents,
  provedByItsEvents: true,
  begin() {
    /** By data node, its latest check of its lease. */
    const consulted = new Map<NodeId, Traced<'lease-consulted'>>();
    /** By lease and token, the first revocation. */
    const revoked = new Map<string, Traced<'lease-revoked'>>();
    let starts = 0;
    let moves = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') starts++;
        else if (event.event === 'lease-consulted') consulted.set(event.node, event);
        else if (event.event === 'lease-revoked') {
          const name = leaseIdOf(event);
          if (!revoked.has(name)) revoked.set(name, event);
        } else {
          moves++;
          // The lease was alive when the node checked it; the node may have been paused after that.
          const check = consulted.get(event.node);
          // A demo node has the token 0 while it waits for a new lease.
          if (check?.token === 0 && check.seen === undefined)
            return violated(
              `${event.node} took part in moving partition ${partitionName(event.partition)} without a lease`,
              [check, event],
            );
          const revocation = check && revoked.get(leaseIdOf(check));
          if (revocation !== undefined && revocation.timeNs < check!.timeNs)
            return violated(
              `${event.node} took part in moving partition ${partitionName(event.partition)} after its lease was over`,
              [revocation, check!, event],
            );
        }
      },
      atEnd: () =>
        starts === 0
          ? vacuous('no node was started')
          : held(
              `${moves} times a node took part in moving a partition, always with a lease`,
              moves,
            ),
    };
  },
});

const leaseIdOf = ({ lease, token }: { readonly lease: string; readonly token: number }): string =>
  JSON.stringify([lease, token]);

/**
 * Losing the core must stop only reassignment. So an owner may refuse work on a partition only
 * during a handover, that is in any state but `not giving`.
 */
export const ownersServe = eventInvariant<'started' | 'own-key-refused'>({
  name: 'owners-serve',
  description:
    'an owner refuses work on its partition only while it hands that over, even without the core',
  reads: ['started', 'own-key-refused'],
  provedByItsEvents: true,
  begin() {
    let starts = 0;
    let refusals = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        refusals++;
        if (event.state === ('not giving' satisfies HandoverState))
          return violated(
            `${event.node} refused work on ${event.key}, which it owned and was not giving away`,
            [event],
          );
      },
      atEnd: () =>
        starts === 0
          ? vacuous('no node was started')
          : held(
              `owners refused work ${refusals} times, each time on a partition that moved`,
              refusals,
            ),
    };
  },
});

const mapEvents = ['started', 'map-read', 'changes-compacted'] as const;

/** If reconnecting nodes read the whole map again, they overload the core just as it recovers. */
export const mapIsReadOnce = eventInvariant<(typeof mapEvents)[number]>({
  name: 'map-is-read-once',
  description: 'a node that reconnects to the core asks only for new changes',
  reads: mapEvents,
  provedByItsEvents: true,
  begin() {
    /** By node, its last read of the whole map, if it has had no reason for another since. */
    const last = new Map<NodeId, Traced<'map-read'>>();
    let reads = 0;
    return {
      onEvent(event) {
        const { node } = event;
        if (event.event !== 'map-read') {
          // A restart, or changes that the core no longer keeps, justify another full read.
          last.delete(node);
          return undefined;
        }
        reads++;
        const before = last.get(node);
        if (before !== undefined)
          return violated(`${node} read the whole map twice, and had only lost its connection`, [
            before,
            event,
          ]);
        last.set(node, event);
      },
      atEnd: () =>
        reads === 0
          ? vacuous('no node read the map')
          : held(`the map was read ${reads} times, once by each start of a node`),
    };
  },
});
