/**
 * expired-lease: the owner of a lock in Redis stands still between its read and its write, until
 * the lock has expired and another owner has had it. It finds writes that rely on the lock alone.
 *
 * With `holder`, the lock may be in any service. The fault then only holds a write of that node,
 * and its script has to take the lock away.
 */
import { z } from 'zod';
import { clientsHost, linkName } from '../src/core/model/ids.ts';
import type { FaultEffect, FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { StalledOwners } from '../src/core/seams/stalls.ts';
import { nsPerMs, nsPerSecond, sleep } from '../src/core/time.ts';
import { faultCycle } from './cycle.ts';
import { faultableLinks } from './roles.ts';

export interface LeaseFault {
  /** Longer leases would outlast the fault. */
  readonly leaseMsMax: number;
  /** The nodes that take the leases, and the servers that grant them [all]. */
  readonly senders?: readonly string[];
  readonly order?: readonly string[];
}

export interface HeldWrite extends Required<Pick<LeaseFault, 'senders' | 'order'>> {
  readonly holder: string;
  readonly isRepeated?: boolean;
}

const writeSecondsMax = 5;
const writePollMs = 10;

export const expiredLease: Nemesis<LeaseFault | HeldWrite> = {
  family: 'expired-lease',
  description: 'delays a write by the holder of a Redis lock until another client has acquired it',
  needs: ['links.stall'],
  isOnlyByName: true,
  async apply({ value }, cluster) {
    const fault = value as LeaseFault | HeldWrite;
    if ('holder' in fault) return holdWrite(fault, cluster);
    const { leaseMsMax, senders, order } = fault;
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
    const hasWrite = await stalls!.isWriteStalled();
    await stalls!.resumeOwners();
    const isWriteLost = hasWrite && (await stalls!.wasWriteLost());
    const { takeovers } = await stalls!.stalledOwners();
    return { outcome: 'installed', evidence: { takeovers, ...(isWriteLost && { isWriteLost }) } };
  },

  generator(context) {
    const fault: LeaseFault = { leaseMsMax: context.stability.faultSeconds[1] * 1000 };
    return faultCycle({ ...context, draw: () => fault });
  },
  options: {},
  schema: {
    variants: (names) => [
      {
        leaseMsMax: z.number().min(0).describe('longer leases are ignored'),
        senders: z.array(names.host).optional().describe('the nodes that take the leases'),
        order: z.array(names.node).optional().describe('the servers that grant them'),
        target: z.literal('all').optional().describe('always this value'),
      },
      {
        holder: names.node.describe('the node whose next write waits until the fault is healed'),
        senders: z.array(names.host).describe('its peers; a kind of write that they send passes'),
        order: z.array(names.node).describe('the servers that it writes to'),
        isRepeated: z.boolean().optional().describe('the kinds that were held before pass too'),
      },
    ],
  },
};

async function holdWrite(fault: HeldWrite, cluster: Cluster): Promise<FaultReport> {
  const { holder, senders, order, isRepeated = false } = fault;
  const stalls = cluster.links.stalls!;
  const links = faultableLinks(cluster).filter(
    ({ from, to }) => (from === holder || senders.includes(from)) && order.includes(to),
  );
  await stalls.stallWrite({ holder, links, isRepeated });
  const deadlineNs = cluster.clock.now() + writeSecondsMax * nsPerSecond;
  while (!(await stalls.isWriteStalled())) {
    if (cluster.clock.now() >= deadlineNs) {
      await stalls.resumeOwners();
      return { outcome: 'skipped', evidence: { why: `${holder} sent no such write` } };
    }
    await sleep(cluster.clock, writePollMs * nsPerMs);
  }
  const held = links.filter(({ from }) => from === holder).map(linkName);
  return { outcome: 'installed', evidence: { links: held }, measure: async () => ({ hit: true }) };
}

function effectOf({ granted, held, takeovers }: StalledOwners, leaseMsMax: number): FaultEffect {
  if (takeovers.length > 0) return { hit: true };
  if (held > 0) return { hit: false, why: 'no other owner took the lease while one was held' };
  if (granted > 0) return { hit: false, why: 'no owner wrote under a lease that others ask for' };
  return { hit: false, why: `no lease of up to ${leaseMsMax / 1000} s was taken meanwhile` };
}
