/** Decides on which links an exploration terminates TLS. */
import { clientsHost, type Link, type NodeId } from '../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../core/model/roles.ts';
import { roleOf } from '../../core/model/topology.ts';
import { isStore, storeProtocolOf } from './refusals.ts';

/**
 * Selects the links from services to databases whose protocol has `isTlsTerminated`. A client that
 * verifies its server's certificate fails on such a link. So the links of jobs and replicas, whose
 * statements are not explored, stay encrypted.
 */
export function decryptedLinks(deployment: Deployment): (link: Link) => boolean {
  const isService = (node: NodeId): boolean =>
    !roleOf(deployment.topology, node)!.job && !isStore(roleAt(deployment, node));
  return ({ from, to }) =>
    from !== clientsHost &&
    isService(from) &&
    storeProtocolOf(roleAt(deployment, to))?.isTlsTerminated === true;
}
