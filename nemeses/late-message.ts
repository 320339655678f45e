/**
 * late-message: single messages arrive seconds late, in one direction, while all others flow. The
 * sender may have given up by then, or have lost an election.
 */
import { z } from 'zod';
import { type HostPair, linkName } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { faultCycle } from './cycle.ts';
import {
  bothDirections,
  drawLinkTargets,
  linkTargetOption,
  resolveLinks,
  type TargetedLinks,
} from './link-targets.ts';
import { linkAimFields } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

const family = 'late-message';
const delayMsMin = 1000;
const delayMsMax = 3000;

interface LateMessageFault extends TargetedLinks {
  readonly delayMs: number;
  /** Whether to delay messages from the host with the most links, or those to it. */
  readonly direction: 'from' | 'to';
}

export const lateMessage: Nemesis = {
  family,
  description:
    'delays single messages by 1 to 3 s in one direction; later data on the connection queues behind them',
  needs: ['links.late'],
  async apply({ value }, cluster) {
    const drawn = value as LateMessageFault;
    // Like a reset, and unlike a delay, it affects only links that carry connections.
    const { links, evidence } = await resolveLinks(drawn, cluster, 'reset', 'if targeted');
    if (links.length === 0)
      return {
        outcome: 'skipped',
        evidence: { why: `${drawn.target} selects no link of ${drawn.order.length} nodes` },
      };
    const pairs = oneWay(links.flatMap(bothDirections), drawn);
    const connections = cluster.links.connections!;
    await connections.delay(pairs, drawn.delayMs);
    const measure = async (): Promise<FaultEffect> =>
      (await connections.lateCount()) > 0
        ? { hit: true }
        : { hit: false, why: 'no message was sent over its links meanwhile' };
    return { outcome: 'installed', evidence: { ...evidence, links: pairs.map(linkName) }, measure };
  },
  async heal({ links, clock }) {
    const { count, pendingMs } = await links.connections!.stopDelaying();
    // The fault is over when its last message has arrived.
    if (pendingMs > 0) await sleep(clock, Math.ceil(pendingMs) * nsPerMs);
    return { outcome: 'installed', evidence: { late: count } };
  },

  generator(context) {
    const { random, stability, options } = context;
    const drawTarget = drawLinkTargets(family, options, context);
    const draw = (drawn: Random): LateMessageFault => ({
      delayMs: drawn.fork('delay').integer(delayMsMin, delayMsMax),
      direction: drawn.fork('direction').pick(['from', 'to'] as const),
      ...drawTarget(drawn),
    });
    return faultCycle({ random, stability, draw });
  },
  options: linkTargetOption(family),
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...linkAimFields(names),
        delayMs: z.number().min(0).describe('how late a message is'),
        direction: z.enum(['from', 'to']).describe('delays what the target sends, or receives'),
      },
    ],
  },
};

/**
 * Keeps one direction between each two hosts. Hosts are ranked by their number of links, with ties
 * in the drawn order. `from` keeps the direction from the higher rank to the lower, and `to` the
 * opposite. So for the links of one node, the result is everything that this node sends, or
 * everything that it receives.
 */
function oneWay(both: readonly HostPair[], { direction, order }: LateMessageFault): HostPair[] {
  const pairs = [...new Map(both.map((pair) => [linkName(pair), pair])).values()];
  const outgoing = Map.groupBy(pairs, ({ from }) => from);
  const rankedHosts = [...new Set([...order, ...outgoing.keys()])].toSorted(
    (a, b) => (outgoing.get(b)?.length ?? 0) - (outgoing.get(a)?.length ?? 0),
  );
  const isOutgoing = ({ from, to }: HostPair): boolean =>
    rankedHosts.indexOf(from) < rankedHosts.indexOf(to);
  return pairs.filter((pair) => isOutgoing(pair) === (direction === 'from'));
}
