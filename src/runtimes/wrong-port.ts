/** Explains a node that was not ready because it listens at other ports than its declared one. */
import { StartError } from '../core/host/start-error.ts';
import { type Deployment, roleAt } from '../core/model/roles.ts';
import type { Cluster } from '../core/seams/runtime.ts';

/** Returns any other error unchanged. */
export async function withListeningPorts(
  thrown: unknown,
  deployment: Deployment,
  listeningPorts: Cluster['listeningPorts'],
): Promise<unknown> {
  if (!(thrown instanceof StartError) || thrown.failure.kind !== 'not-ready') return thrown;
  const { node } = thrown.failure;
  const declared = roleAt(deployment, node).ports?.client;
  const ports = new Set(await listeningPorts?.(node).catch(() => []));
  if (declared === undefined || ports.size === 0 || ports.has(declared)) return thrown;
  const found = [...ports].toSorted((a, b) => a - b).join(', ');
  const hint = `${node} listens at ${found}, and its client port is ${declared}; ${thrown.hint}`;
  return new StartError(thrown.failure, thrown.message, { hint });
}
