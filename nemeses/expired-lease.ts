/**
 * expired-lease: the owner of a lock in Redis stands still between its read and its write, until
 * the lock has expired and another owner has had it. It finds writes that rely on the lock alone.
 */
import { z } from 'zod';
import { clientsHost, linkName } from '../src/core/model/ids.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import type { StalledOwners } from '../src/core/seams/stalls.ts';
import { faultCycle } from './cycle.ts';
import { faultableLinks } from './roles.ts';

interface LeaseFault {
  /** Longer leases would outlast the fault. */
  readonly leaseMsMax: number;
  /** The nodes that take the leases, and the servers that grant them [all]. */
  readonly senders?: readonly string[];
  readonly order?: readonly string[];
}

export const expiredLease: Nemesis = {
  family: 'expired-lease',
  description: 'holds a write of the owner of a Redis lock until another owner has had the lock',
  needs: ['links.stall'],
  schema: {
    variants: (names) => [
      {
        leaseMsMax: z.number().min(0).describe('longer leases are left alone'),
        senders: z.array(names.host).optional().describe('the nodes that take the leases'),
        order: z.array(names.node).optional().describe('the servers that grant them'),
        target: z.literal('all').optional().describe('always this value'),
      },
    ],
  },
  isOnlyByName: true,
  options: {},
  generator(context) {
    const fault: LeaseFault = { leaseMsMax: context.stability.faultSeconds[1] * 1000 };
    return faultCycle({ ...context, draw: () => fault });
  },
  async apply({ value }, cluster) {
    const { leaseMsMax, senders, order } = value as LeaseFault;
    const { connections, stalls } = cluster.links;
    const outgoing = faultableLinks(cluster).filter(
      ({ from }) => senders?.includes(from) ?? from !== clientsHost,
    );
    const toServers = outgoing.filter(({ to }) => order?.includes(to) ?? true);
    if (toServers.length === 0)
      return { outcome: 'skipped', evidence: { why: 'no link between nodes allows faults' } };
    // Leases are followed from the first call of `activity`.
    await connections!.activity();
    await stalls!.stallOwners(toServers, leaseMsMax, outgoing);
    const measure = async (): Promise<FaultEffect> =>
      effectOf(await stalls!.stalledOwners(), leaseMsMax);
    return { outcome: 'installed', evidence: { links: outgoing.map(linkName) }, measure };
  },
  async heal({ links: { stalls } }) {
    await stalls!.resumeOwners();
    const { takeovers } = await stalls!.stalledOwners();
    return { outcome: 'installed', evidence: { takeovers } };
  },
};

function effectOf({ granted, held, takeovers }: StalledOwners, leaseMsMax: number): FaultEffect {
  if (takeovers.length > 0) return { hit: true };
  if (held > 0) return { hit: false, why: 'no other owner took the lease while one was held' };
  if (granted > 0) return { hit: false, why: 'no owner wrote under a lease that others ask for' };
  return { hit: false, why: `no lease of up to ${leaseMsMax / 1000} s was taken meanwhile` };
}
