/**
 * Blocks outbound connections from all nodes, except to the addresses in the system's `outside`. A
 * guard process in each node's network (`guard-main.ts`) installs the firewall and reports what was
 * blocked.
 */
import { type BlockedCall, describeBlocked } from '../../../core/model/blocked-calls.ts';
import { DspError, environmentError, messageOf } from '../../../core/errors.ts';
import type { Link, NodeId } from '../../../core/model/ids.ts';
import { clientPortsOf, memberAt, roleAt } from '../../../core/model/roles.ts';
import type { Cluster, ClusterSpec } from '../../../core/seams/runtime.ts';
import { isUnknownHost } from '../../failed-start.ts';
import { hostNetworkHint } from '../exposure.ts';
import { hostEntries, type HostEntry } from '../host-entries.ts';
import type { NameTableState } from '../names/name-table.ts';
import { attachGuard, type Guard, type GuardConfig, type GuardProcess } from './guard.ts';
import { type Boundary, egressPolicy } from './policy.ts';

export type EgressSpec = Pick<ClusterSpec, 'system' | 'topology' | 'warn'>;

export interface Egress extends AsyncDisposable {
  /** The properties that this adds to the `Cluster` object. */
  readonly members: Required<Pick<Cluster, 'blockedCalls' | 'explain'>>;
  /** `Guard.names` of the node's guard. */
  names(node: NodeId, hosts?: readonly HostEntry[]): Promise<NameTableState>;
}

/** Runs `guardProgram` with this argument in the node's network, with the right to configure it. */
type StartGuard = (node: NodeId, argument: string) => Promise<GuardProcess>;

/**
 * Starts a guard for each node, and resolves when every firewall has been read back. `ipAddressOf`
 * gives the address that one node's name has on another, for the guards' DNS.
 */
export async function closeEgress(
  spec: EgressSpec,
  boundary: Boundary,
  ipAddressOf: (link: Link) => string | undefined,
  start: StartGuard,
): Promise<Egress> {
  const warned = new Set<string>();
  const warn = (line: string): void => {
    if (!warned.has(line)) spec.warn?.(line);
    warned.add(line);
  };
  await using starting = new AsyncDisposableStack();
  const guards = new Map<NodeId, Guard>();
  for (const node of spec.topology.nodes) {
    const { ports } = roleAt(spec, node);
    const ownPorts = [...clientPortsOf(ports), ...(ports?.peers ?? [])];
    const policy = egressPolicy(spec.system.outside ?? [], boundary, ownPorts);
    const hosts = hostEntries(spec, spec.topology.nodes, (to) => ipAddressOf({ from: node, to }));
    const config: GuardConfig = { ...policy, hosts, hostname: memberAt(spec, node).hostname };
    const running = await start(node, JSON.stringify(config));
    guards.set(node, starting.use(attachGuard(running, policy.routes, warn)));
  }
  // This first request only verifies that each guard has installed its firewall.
  await collectBlockedCalls(guards, (node, why) => {
    throw environmentError(
      `cannot close the network of ${node} to the outside: ${why}`,
      `that needs a kernel with nftables; ${hostNetworkHint}`,
    );
  });
  let isReported = false;
  // Blocked calls are always logged as a warning too, because a failed run shows no notes, and a
  // campaign shows neither notes nor hints.
  const report = async (onFailure: OnFailure): Promise<readonly BlockedCall[]> => {
    isReported = true;
    const calls = await collectBlockedCalls(guards, onFailure);
    if (calls.length > 0) warn(describeBlocked(calls));
    return calls;
  };
  const blockedCalls = (): Promise<readonly BlockedCall[]> =>
    report((node, why) => warn(`cannot list the blocked calls of ${node}: ${why}`));
  // If nothing has requested the blocked calls by the end of the run, they are logged at disposal.
  starting.defer(async () => {
    if (!isReported) await report(() => {});
  });
  const started = starting.move();
  return {
    members: { blockedCalls, explain: (error) => withBlocked(error, blockedCalls) },
    names: (node, hosts) => guards.get(node)!.names(hosts),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}

type OnFailure = (node: NodeId, why: string) => void;

async function collectBlockedCalls(
  guards: ReadonlyMap<NodeId, Guard>,
  onFailure: OnFailure,
): Promise<readonly BlockedCall[]> {
  const calls = Array.from(guards, async ([node, guard]) => {
    const targets = await guard.blocked().catch((error) => onFailure(node, messageOf(error)));
    return Array.from(targets ?? [], (target) => ({ node, ...target }));
  });
  return (await Promise.all(calls)).flat();
}

/**
 * Adds the blocked calls to an environment error's hint. Other errors are returned unchanged,
 * because blocked calls cannot cause them.
 */
async function withBlocked(
  thrown: unknown,
  blockedCalls: () => Promise<readonly BlockedCall[]>,
): Promise<unknown> {
  if (!(thrown instanceof DspError) || thrown.code !== 'environment') return thrown;
  const calls = await blockedCalls();
  if (calls.length === 0) return thrown;
  // The error's own hint stays, because the blocked call may be harmless telemetry.
  const hints = [describeBlocked(calls), ...(thrown.hint === undefined ? [] : [thrown.hint])];
  // For an unknown host, the error's own hint comes first.
  if (isUnknownHost(thrown.message)) hints.reverse();
  return environmentError(thrown.message, hints.join('; '), thrown);
}
