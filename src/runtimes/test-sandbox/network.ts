/**
 * The network of a test command: a namespace that is connected to nothing. The same guard as the
 * nodes' (`../network/egress`) tunnels its allowed connections to this host, so it needs no root
 * and works with every runtime. Its loopback is private, for mocks and browsers.
 */
import { environmentError, messageOf } from '../../core/errors.ts';
import type { ProgramSupervisor } from '../../core/host/user-program.ts';
import type { BlockedTarget } from '../../core/model/blocked-calls.ts';
import { attachGuard, type GuardConfig } from '../network/egress/guard.ts';
import type { Boundary, EgressPolicy } from '../network/egress/policy.ts';
import { inNetwork, inNetworkOf, openNamespaces } from '../network/namespaces/namespaces.ts';
import { spawnGuard } from '../network/namespaces/spawn-guard.ts';
import { publishMockPorts } from './mock-ports.ts';
import { testPolicy } from './policy.ts';
import type { SandboxSpec } from './spec.ts';

export interface TestNetwork extends Disposable {
  /** A command prefix that enters it. */
  readonly prefix: readonly string[];
  /** The host names that can be reached, in the order of their placeholder addresses. */
  readonly names: readonly string[];
  blocked(): Promise<readonly BlockedTarget[]>;
}

/** RFC 7335 reserves these addresses for use within one host. */
export const boundary: Boundary = { subnet: '192.0.0.0/30', hostAddress: '192.0.0.1' };
const ownAddress = '192.0.0.2/30';

/** Its loopback has the ports of the tests' mocks. */
export const openTestNetwork = (
  spec: SandboxSpec,
  supervisor: ProgramSupervisor,
): Promise<TestNetwork> =>
  openClosedNetwork(supervisor, spec.warn, async ({ prefix, resources, onSpawn }) => {
    const mocks = resources.use(await publishMockPorts(spec.system.outside ?? [], prefix, onSpawn));
    return testPolicy(spec, boundary, mocks.ports);
  });

/** A network before its firewall is installed. `resources` end with it. */
interface OpenNetwork {
  readonly prefix: readonly string[];
  readonly resources: DisposableStack;
  readonly onSpawn: (pid: number) => void;
}

/** Resolves when the firewall has been read back. Its processes end with the supervisor. */
export async function openClosedNetwork(
  supervisor: ProgramSupervisor,
  warn: (line: string) => void,
  policyOf: (network: OpenNetwork) => Promise<EgressPolicy>,
): Promise<TestNetwork> {
  const onSpawn = (pid: number): void => supervisor.started(pid, 'network of the test command');
  const { hub: keeper } = await openNamespaces([], onSpawn);
  const prefix = inNetworkOf(keeper);
  using starting = new DisposableStack();
  const policy = await policyOf({ prefix, resources: starting, onSpawn });
  const ports = new Set(policy.routes.map(({ target }) => target.port));
  await inNetwork(keeper, ['sh', '-ec', setUpScript, 'sh', [...ports].join()]);
  const config = JSON.stringify({ ...policy, hosts: [] } satisfies GuardConfig);
  const running = await spawnGuard(keeper, config, onSpawn);
  const guard = starting.use(attachGuard(running, policy.routes, warn));
  await guard.blocked().catch((cause: unknown) => {
    throw environmentError(`cannot close the network of the test command: ${messageOf(cause)}`);
  });
  const started = starting.move();
  return {
    prefix,
    names: policy.names,
    blocked: () =>
      guard.blocked().catch((cause: unknown) => {
        warn(`cannot list the blocked calls of the test command: ${messageOf(cause)}`);
        return [];
      }),
    [Symbol.dispose]: () => started.dispose(),
  };
}

/**
 * `eth0` leads nowhere. Without its route, a connection would fail before the firewall saw it, and
 * a browser would consider itself offline. It gets no IPv6 address, because that appears late, and
 * Chromium aborts its requests when addresses change. `$1` lists the redirected ports, which a mock
 * that asks for any free port must not get.
 */
const setUpScript = `echo "$1" >/proc/sys/net/ipv4/ip_local_reserved_ports
ipv6=/proc/sys/net/ipv6/conf/default/disable_ipv6
[ ! -e $ipv6 ] || echo 1 >$ipv6
ip link set lo up
ip link add eth0 type veth peer name nowhere
ip link set nowhere up
ip link set eth0 up
ip address add ${ownAddress} dev eth0
ip route add default via ${boundary.hostAddress}`;
