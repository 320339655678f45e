/** Tests whether an external node, one that dsp has not started, responds at its address. */
import { environmentError } from '../../core/errors.ts';
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import { probeScripts, roleAt } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { tryEmptyConnection } from '../../network/links/empty-connection.ts';
import { probeLink } from '../../network/links/probe.ts';

export type NodeProbe = () => Promise<boolean>;

/** The shortest timeout of a probe. */
const silenceMsMin = 1000;

/** Probes twice, because one probe may be lost by chance. */
export const isSilent = async (probe: NodeProbe): Promise<boolean> =>
  !(await probe()) && !(await probe());

/**
 * Returns a probe to which the node responds, or throws. A request is preferred to an empty
 * connection, which a tunnel in front of a paused node may close by itself.
 */
export async function chooseProbe(spec: ClusterSpec, id: NodeId): Promise<NodeProbe> {
  const { external, isProbeGuessed } = roleAt(spec, id);
  const { host, port, endpoint } = external![id]!;
  const link = { from: clientsHost, to: id } as const;
  const timeoutMs = Math.max(silenceMsMin, spec.statusTimeoutMs);
  const request: NodeProbe = async () =>
    (await probeLink(link, { host, port }, probeScripts(spec)(link), timeoutMs)).forward === 'open';
  const emptyConnection: NodeProbe = async () =>
    (await tryEmptyConnection({ host, port }, timeoutMs, spec.statusTimeoutMs / 4)) === 'reacted';
  for (const probe of isProbeGuessed ? [request, emptyConnection] : [request])
    if (!(await isSilent(probe))) return probe;
  throw environmentError(
    `${id} does not respond at ${endpoint}`,
    "dsp does not start a role with addresses: check that the node runs, and that probe names its port's protocol (docs/guides/running-clusters.md)",
  );
}
