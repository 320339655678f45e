/**
 * replica-lag: replicas get nothing from their primary, and catch up when the fault is healed. They
 * keep serving reads. It finds a service that expects to read its own write from a replica.
 */
import { type Link, linkName } from '../src/core/model/ids.ts';
import type { LinkActivity } from '../src/core/seams/activity.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import { faultCycle } from './cycle.ts';
import { faultableLinks } from './roles.ts';

interface LagFault {
  /** The nodes that fall behind [all replicas]. */
  readonly senders?: readonly string[];
}

export const replicaLag: Nemesis = {
  family: 'replica-lag',
  description: 'holds back what PostgreSQL, MySQL and Redis stream to their replicas',
  needs: ['links.stall'],
  isOnlyByName: true,
  options: {},
  generator: (context) => faultCycle({ ...context, draw: (): LagFault => ({}) }),
  async apply({ value }, cluster) {
    const { senders } = value as LagFault;
    const { connections, stalls } = cluster.links;
    const before = await connections!.activity();
    const streams = new Set(before.filter(({ replicates }) => replicates).map(linkName));
    const links = faultableLinks(cluster).filter(
      (link) => streams.has(linkName(link)) && (senders?.includes(link.from) ?? true),
    );
    if (links.length === 0) {
      const why = 'no replica is connected to its primary, or their connection uses TLS';
      return { outcome: 'skipped', evidence: { why } };
    }
    await stalls!.stallReplication(links);
    // An idle stream carries heartbeats, so data that waits is not enough.
    const measure = async (): Promise<FaultEffect> => {
      if (writesTo(links, await connections!.activity()) === writesTo(links, before))
        return { hit: false, why: 'nothing was written to the primary meanwhile' };
      return (await stalls!.stalledStreams()) > 0
        ? { hit: true }
        : { hit: false, why: 'the primary sent nothing to its replicas meanwhile' };
    };
    return { outcome: 'installed', evidence: { links: links.map(linkName) }, measure };
  },
  async heal({ links: { stalls } }) {
    const streams = await stalls!.stalledStreams();
    await stalls!.resumeReplication();
    return { outcome: 'installed', evidence: { streams } };
  },
};

/** The writes that the primaries of these streams have received. */
const writesTo = (streams: readonly Link[], activity: readonly LinkActivity[]): number =>
  activity
    .filter(({ to }) => streams.some((stream) => stream.to === to))
    // A stream's acknowledgements count as writes, but are never durable.
    .reduce((sum, { replicates, writes, durable = 0 }) => sum + (replicates ? durable : writes), 0);
