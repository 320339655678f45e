/**
 * Translates a fault of a directed link (from host A to host B) into toxics, which are Toxiproxy's
 * faults on one stream of a proxy, and finds the proxies that they belong to.
 *
 * Messages from A to B take two paths, called lanes: upstream through the proxy A→B, on connections
 * that A opened, and downstream through the proxy B→A, on connections that B opened. A fault of the
 * link A→B affects both lanes, so it covers every message from A to B, and none from B to A. Its
 * toxics are named after the link and the kind of fault, so faults of A→B and of B→A can coexist in
 * one proxy, and each can be removed separately.
 */
import { clientsHost, type HostPair, linkName } from '../../core/model/ids.ts';
import type { LinkFault, LinkFaultKind } from '../../core/seams/runtime.ts';
import type { Stream, ToxicSettings, ToxicSpec } from './toxics.ts';

/** A stream of a proxy that carries a link's messages. */
export interface Lane {
  readonly proxy: string;
  readonly stream: Stream;
}

/** The names of a link's proxies; none for the link from a node to the clients. */
export type ProxiesOf = (pair: HostPair) => readonly string[];

/**
 * The lanes of a link: upstream through its own proxies, downstream through those of the reverse
 * link, if there is one.
 */
export function lanesOf(link: HostPair, proxiesOf: ProxiesOf): Lane[] {
  const back = reverseLink(link);
  return [
    ...proxiesOf(link).map((proxy) => ({ proxy, stream: 'upstream' }) as const),
    ...(back === undefined ? [] : proxiesOf(back)).map(
      (proxy) => ({ proxy, stream: 'downstream' }) as const,
    ),
  ];
}

/** The link's own proxies, among its lanes. */
export const ownProxies = (lanes: readonly Lane[]): readonly string[] =>
  lanes.filter(({ stream }) => stream === 'upstream').map(({ proxy }) => proxy);

/** Undefined for a link from the clients, because no node connects to the clients. */
const reverseLink = ({ from, to }: HostPair): HostPair | undefined =>
  from === clientsHost ? undefined : { from: to, to: from };

/** The toxic's name on every lane. At most one fault of each kind is active on a link. */
export const toxicName = (link: HostPair, kind: LinkFaultKind): string =>
  `${linkName(link)}:${kind}`;

/** A fault that is implemented by a toxic. A disconnect disables the link's proxies instead. */
export type ToxicFault = Exclude<LinkFault, { readonly kind: 'disconnect' }>;

/** The toxic for this fault of the link, on one of its lanes. */
export const toxicFor = (link: HostPair, fault: ToxicFault, { stream }: Lane): ToxicSpec => ({
  ...settingsFor(fault),
  name: toxicName(link, fault.kind),
  stream,
  toxicity: 1,
});

function settingsFor(fault: ToxicFault): ToxicSettings {
  switch (fault.kind) {
    case 'blackhole':
      return { type: 'timeout', attributes: { timeout: 0 } };
    case 'delay':
      return {
        type: 'latency',
        attributes: { latency: fault.latencyMs, jitter: fault.jitterMs },
      };
    case 'limit':
      return { type: 'bandwidth', attributes: { rate: fault.kilobytesPerSec } };
    case 'slice':
      return {
        type: 'slicer',
        attributes: {
          average_size: fault.bytesAverage,
          size_variation: fault.bytesVariation,
          delay: fault.delayUs,
        },
      };
    case 'reset':
      return { type: 'reset_peer', attributes: { timeout: fault.afterMs } };
    case 'break':
      return { type: 'limit_data', attributes: { bytes: fault.afterBytes } };
  }
}
