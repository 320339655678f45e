/**
 * Implements `Links` for the network of Maelstrom nodes, and decides for each message whether the
 * active faults drop, delay or duplicate it.
 */
import { type HostId, type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import type { Random } from '../../core/random.ts';
import type { LinkFault, LinkFaultKind, Links } from '../../core/seams/runtime.ts';
import type { MessageFault } from '../../core/seams/stdio.ts';

export interface NetworkFaults {
  readonly links: Links;
  /** The added delay of each copy of a message that will arrive: none, one or two. */
  delaysMsOf(from: HostId, to: HostId): readonly number[];
}

/** A duplicate arrives up to this much later, when its sender may have moved on. */
const duplicateMsMax = 1000;

export function networkFaults(all: readonly Link[], random: Random): NetworkFaults {
  // The faults of each link, by link name.
  const installed = new Map<string, Map<LinkFaultKind, LinkFault>>();
  // For loss and duplication: the probability, and the names of the affected links.
  const active = new Map<MessageFault, { share: number; pairs: ReadonlySet<string> }>();
  const counts: Record<MessageFault, number> = { lose: 0, duplicate: 0 };
  /** Undefined if the link is cut. */
  const delayMsOf = (pair: HostPair): number | undefined => {
    const faults = installed.size === 0 ? undefined : installed.get(linkName(pair));
    if (faults?.has('blackhole') === true || faults?.has('disconnect') === true) return undefined;
    const delay = faults?.get('delay');
    return delay?.kind === 'delay'
      ? delay.latencyMs + delay.jitterMs * (2 * random.fraction() - 1)
      : 0;
  };
  // Draws whether the fault affects this message, and counts it if so.
  const hits = (fault: MessageFault, pair: HostPair): boolean => {
    const { share = 0, pairs } = active.get(fault) ?? {};
    const isHit = pairs?.has(linkName(pair)) === true && random.chance(share);
    if (isHit) counts[fault] += 1;
    return isHit;
  };
  const heal = (name: string, kinds?: readonly LinkFaultKind[]): void => {
    for (const kind of kinds ?? []) installed.get(name)?.delete(kind);
    if (kinds === undefined || installed.get(name)?.size === 0) installed.delete(name);
  };
  return {
    delaysMsOf(from, to) {
      const delayMs = delayMsOf({ from, to });
      if (delayMs === undefined) return [];
      if (hits('lose', { from, to })) return [];
      return hits('duplicate', { from, to })
        ? [delayMs, delayMs + duplicateMsMax * random.fraction() ** 2]
        : [delayMs];
    },
    links: {
      all,
      install: async (pair, fault) =>
        void installed.set(
          linkName(pair),
          new Map(installed.get(linkName(pair))).set(fault.kind, fault),
        ),
      heal: async (pair, kinds) => heal(linkName(pair), kinds),
      healAll: async (kinds) => installed.forEach((_, name) => heal(name, kinds)),
      // A node would not understand a probe, so the probe applies the same rules as messages do.
      async probe(link) {
        const forwardMs = delayMsOf(link);
        const backwardMs = delayMsOf({ from: link.to, to: link.from });
        const backward = backwardMs === undefined ? 'silent' : 'open';
        if (forwardMs === undefined || backwardMs === undefined)
          return { link, forward: 'silent', backward };
        return { link, forward: 'open', backward, roundTripMs: forwardMs + backwardMs };
      },
      closedPorts: async () => [],
      // Nodes cannot bypass this network, so a fault counts even on a link without messages.
      wasUsed: async () => true,
      messages: {
        set: (fault, share, pairs) =>
          void active.set(fault, { share, pairs: new Set(pairs.map(linkName)) }),
        count: (fault) => counts[fault],
      },
    },
  };
}
