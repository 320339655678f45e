/** Looks up the declared and the observed use of UDP. */
import type { HostPair, NodeId } from '../../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import type { SeenTraffic } from '../../../core/seams/traffic.ts';

export const udpPortsOf = (deployment: Deployment, node: NodeId): readonly number[] =>
  roleAt(deployment, node).ports?.udp ?? [];

export const hasSentDatagrams = (seen: readonly SeenTraffic[], pair: HostPair): boolean =>
  seen.some(({ from, to, protocol }) => protocol === 'udp' && from === pair.from && to === pair.to);

/** Replies are not recorded, so datagrams in one direction stand for both. */
export const exchangesDatagrams = (seen: readonly SeenTraffic[], { from, to }: HostPair): boolean =>
  hasSentDatagrams(seen, { from, to }) || hasSentDatagrams(seen, { from: to, to: from });
