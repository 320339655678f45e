/**
 * replica-lag: replicas get nothing from their primary, and catch up when the fault is healed. They
 * keep serving reads. It finds a service that expects to read its own write from a replica.
 *
 * A primary that waits for its replicas would then stop committing, and no read could be stale. So
 * those replicas get their stream, and only stop applying it.
 */
import { z } from 'zod';
import { messageOf } from '../src/core/errors.ts';
import { type Link, linkName } from '../src/core/model/ids.ts';
import type { LinkActivity } from '../src/core/seams/activity.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import type { ReplayPauses } from '../src/core/seams/stalls.ts';
import { faultCycle } from './cycle.ts';
import { faultableLinks } from './roles.ts';

interface LagFault {
  /** The nodes that fall behind [all replicas]. */
  readonly senders?: readonly string[];
}

export const replicaLag: Nemesis = {
  family: 'replica-lag',
  description: 'stalls the replication streams of PostgreSQL, MySQL and Redis',
  needs: ['links.stall'],
  isOnlyByName: true,
  async apply({ value }, cluster, clients) {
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
    const { unpaused, problem } = await pauseReplay(links, clients?.replay);
    await stalls!.stallReplication(unpaused);
    // An idle stream carries heartbeats, so data that waits is not enough.
    const measure = async (): Promise<FaultEffect> => {
      if (problem !== undefined) return { hit: false, why: problem };
      if (writesTo(links, await connections!.activity()) === writesTo(links, before))
        return { hit: false, why: 'nothing was written to the primary meanwhile' };
      return (await stalls!.stalledStreams()) > 0 || (await clients?.replay?.isAnyPaused())
        ? { hit: true }
        : { hit: false, why: 'the primary sent nothing to its replicas meanwhile' };
    };
    return { outcome: 'installed', evidence: { links: links.map(linkName) }, measure };
  },
  async heal({ links: { stalls } }, clients) {
    const streams = await stalls!.stalledStreams();
    await stalls!.resumeReplication();
    const paused = (await clients?.replay?.resume()) ?? [];
    if (paused.length === 0) return { outcome: 'installed', evidence: { streams } };
    const why = `cannot resume the replay on ${paused.join(', ')}`;
    return { outcome: 'indeterminate', evidence: { streams, why } };
  },

  generator: (context) => faultCycle({ ...context, draw: (): LagFault => ({}) }),
  options: {},
  schema: {
    variants: (names) => [
      {
        senders: z.array(names.host).optional().describe('the replicas that fall behind'),
        order: z.array(names.node).optional().describe('their primaries, for reports only'),
        target: z.literal('all').optional().describe('always this value'),
      },
    ],
  },
};

/** Pauses the synchronous replicas, and returns the streams of all others. */
async function pauseReplay(
  streams: readonly Link[],
  replay: ReplayPauses | undefined,
): Promise<{ unpaused: Link[]; problem: string | undefined }> {
  const unpaused: Link[] = [];
  let problem: string | undefined;
  for (const stream of streams)
    try {
      if (!(await replay?.pause(stream))) unpaused.push(stream);
    } catch (error) {
      unpaused.push(stream);
      problem = `${stream.to} waits for its replicas, and dsp cannot pause the replay on ${stream.from}: ${messageOf(error)}`;
    }
  return { unpaused, problem };
}

/** The writes that the primaries of these streams have received. */
const writesTo = (streams: readonly Link[], activity: readonly LinkActivity[]): number =>
  activity
    .filter(({ to }) => streams.some((stream) => stream.to === to))
    // A stream's acknowledgements count as writes, but are never durable.
    .reduce((sum, { replicates, writes, durable = 0 }) => sum + (replicates ? durable : writes), 0);
