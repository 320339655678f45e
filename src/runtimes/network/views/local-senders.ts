/**
 * Decides whose connections appear to come from localhost, when nodes are processes and `--network
 * own` is not explicit. Servers that are installed on a host often trust no other address. But a
 * Redis primary that sees its replicas at 127.0.0.1 passes that address on to its Sentinels.
 */
import { clientsHost, type HostId, type NodeId } from '../../../core/model/ids.ts';
import { fixedAddressOf } from '../../../core/model/node-addresses.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';

export function appearsLocal(deployment: Deployment, from: HostId, to: NodeId): boolean {
  if (from === clientsHost) return true;
  const sender = roleAt(deployment, from);
  const receiver = roleAt(deployment, to);
  if (receiver.service === undefined) return fixedAddressOf(deployment, from) === undefined;
  // A Compose service was written for containers, which see real addresses. The exception is an
  // installed server that stands in for an image, and lacks its settings for remote clients.
  const isStandIn = receiver.build === undefined && receiver.readyMade !== true;
  return isStandIn && sender.image !== receiver.image && !fixedAddressOf(deployment, from);
}
