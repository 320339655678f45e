/**
 * Decides on which links between nodes `dsp explore` terminates TLS with its own certificate. It
 * must read a service's statements in order to hold and fail them.
 */
import { clientsHost, type Link, type NodeId } from '../../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import { roleOf } from '../../../core/model/topology.ts';
import { isStore, storeProtocolOf } from './refusals.ts';

/**
 * Selects the links from services to databases whose protocol has `isTlsTerminated`. A client that
 * verifies its server's certificate fails on such a link. So the links of jobs and replicas, whose
 * statements are not explored, stay encrypted.
 */
export function decryptedLinks(deployment: Deployment): (link: Link) => boolean {
  // A job runs once, like a migration. A store is a database whose data dsp can restore.
  const isService = (node: NodeId): boolean =>
    !roleOf(deployment.topology, node)!.job && !isStore(roleAt(deployment, node));
  return ({ from, to }) =>
    from !== clientsHost &&
    isService(from) &&
    storeProtocolOf(roleAt(deployment, to))?.isTlsTerminated === true;
}
