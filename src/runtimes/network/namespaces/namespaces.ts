/**
 * The network namespaces of a run: one for each node, and the hub that connects them with each
 * other and with this host. They have no names, so they disappear with their last process, and
 * their interfaces with them. Linux only.
 */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { joinUserNamespace } from '../../../core/host/privileges.ts';
import { environmentError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { type NetworkAddresses, networksMax, probeSource } from './addresses.ts';
import { isRootless, newNetworkFlags, toolsEnvironment } from './privileges.ts';

/** The pids of the keepers: idle processes that keep the namespaces open. */
export interface Namespaces {
  readonly hub: number;
  readonly nodes: ReadonlyMap<NodeId, number>;
}

/** A command prefix that enters the network namespace of the process `pid`. */
export const inNetworkOf = (pid: number): readonly string[] => [
  'nsenter',
  ...joinUserNamespace(pid),
  `--net=/proc/${pid}/ns/net`,
];

/** The name under which the hub's keeper reports. It is not a valid name for a node. */
const hubName = ':hub';
/** A keeper prints its name and pid, and then idles. */
const keeperScript = 'echo "$0" $$; exec tail -f /dev/null';
/**
 * Starts one keeper per argument, and then becomes the hub's keeper. It first waits until the
 * controller has recorded it, and exits if the controller is killed before that.
 */
const keepersScript = `echo; read recorded || exit; for node; do unshare --net sh -c '${keeperScript}' "$node" & done; ${keeperScript}`;

/** Opens the namespaces. `onSpawn` receives the leader of the process group of all keepers. */
export async function openNamespaces(
  nodes: readonly NodeId[],
  onSpawn: (pid: number) => void,
): Promise<Namespaces> {
  const child = execa(
    'unshare',
    [...newNetworkFlags, 'sh', '-c', keepersScript, hubName, ...nodes],
    {
      stdin: 'pipe',
      stderr: 'pipe',
      buffer: false,
      reject: false,
      killDescendants: true,
    },
  );
  if (child.pid === undefined) throw environmentError('unshare could not be started');
  // Record it only after its first line, which shows that it has left this host's network. Before
  // that, a clean-up could act on the host's interfaces.
  await Promise.race([once(child.stdout, 'data'), child]);
  onSpawn(child.pid);
  child.stdin.end('\n');
  // Collect the `name pid` line of each keeper: one for each node, and one for the hub.
  const pids = new Map<string, number>();
  const lines = createInterface(child.stdout);
  lines.on('line', (line) => {
    const [name = '', pid] = line.split(' ');
    pids.set(name, Number(pid));
    if (pids.size > nodes.length) lines.close();
  });
  await Promise.race([once(lines, 'close'), child]);
  if (pids.size <= nodes.length)
    throw environmentError('cannot create separate networks for the nodes');
  return { hub: pids.get(hubName)!, nodes: new Map(nodes.map((node) => [node, pids.get(node)!])) };
}

/** Runs a command in the namespace of the process, with this input. Returns its output. */
export async function inNetwork(
  pid: number,
  command: readonly string[],
  input = '',
): Promise<string> {
  const [file, ...args] = [...inNetworkOf(pid), ...command] as [string, ...string[]];
  const { failed, stdout, stderr } = await execa(file, args, {
    input,
    env: toolsEnvironment(),
    reject: false,
  });
  if (failed) throw environmentError(`${command.join(' ')} failed: ${stderr.trim()}`);
  return stdout;
}

/** The name of this host's end of a network. Names are unique, so it also reserves the number. */
export const interfaceOf = (network: number): string => `dsp${network}`;

/**
 * Connects the hub with this host. Returns the number of the network, the first free one from
 * `first` on.
 */
export async function connectHost(hub: number, first: number): Promise<number> {
  for (let tried = 0; tried < networksMax; tried++) {
    const network = (first + tried) % networksMax;
    const link = `ip link add ${interfaceOf(network)} type veth peer name host netns ${hub}`;
    const { failed, stderr } = await execa('sh', ['-c', link], { stdin: 'ignore', reject: false });
    if (!failed) return network;
    if (!stderr.includes('File exists')) throw environmentError(`${link}: ${stderr.trim()}`);
  }
  throw environmentError(
    `all ${networksMax} networks of this host are in use`,
    'dsp clean removes what earlier runs left behind',
  );
}

export async function disconnectHost(network: number): Promise<void> {
  const link = ['link', 'delete', interfaceOf(network)];
  await execa('ip', link, { stdin: 'ignore', reject: false });
}

/**
 * Without root: connects the hub with the namespace of the process `pid`, which stands in for the
 * host.
 */
export async function connectClients(
  hub: number,
  pid: number,
  addresses: NetworkAddresses,
): Promise<void> {
  await inNetwork(
    hub,
    ['ip', '-batch', '-'],
    `link add host type veth peer name eth0 netns ${pid}\n`,
  );
  await configureEnd(pid, addresses.clients, addresses);
}

/** Gives the interfaces of the hub and the nodes their addresses and routes. */
export async function configure(
  { hub, nodes }: Namespaces,
  addresses: NetworkAddresses,
  fixedAddressOf: (node: NodeId) => string | undefined = () => undefined,
): Promise<void> {
  const nodeLinks = Array.from(nodes, ([node, pid], i) => [
    `link add node${i} type veth peer name eth0 netns ${pid}`,
    `link set node${i} up`,
    `route add ${addresses.of(node)} dev node${i} src ${addresses.hub}`,
  ]);
  await inNetwork(
    hub,
    ['sh', '-c', `${hubSettings} && exec ip -batch -`],
    lines([
      ...loopback,
      `address add ${addresses.hub}/32 dev host scope global`,
      'link set host up',
      `route add ${addresses.clients} dev host src ${addresses.hub}`,
      // The addresses that proxies dial. NAT replaces them before a packet leaves.
      `route add 10.0.0.0/8 via ${addresses.clients} dev host src ${addresses.hub}`,
      `route add default via ${addresses.clients} dev host`,
      ...nodeLinks.flat(),
    ]),
  );
  await Promise.all(
    Array.from(nodes, ([node, pid]) =>
      configureEnd(pid, addresses.of(node), addresses, fixedAddressOf(node)),
    ),
  );
}

/**
 * Configures `eth0` in the namespace of a node or of the clients, with the hub as its router.
 * A fixed address is the only one on `eth0`; a local route receives the packets for the other.
 */
const configureEnd = (
  pid: number,
  address: string,
  { hub }: NetworkAddresses,
  fixedAddress?: string,
): Promise<string> =>
  inNetwork(
    pid,
    ['sh', '-c', [...rootlessSettings, 'exec ip -batch -'].join(' && ')],
    lines([
      ...loopback,
      'link set eth0 up',
      `address add ${fixedAddress ?? address}/32 dev eth0 scope global`,
      ...(fixedAddress === undefined ? [] : [`route add local ${address} dev lo`]),
      `route add ${hub} dev eth0`,
      `route add default via ${hub} dev eth0`,
      `route add local ${probeSource} dev lo`,
    ]),
  );

/**
 * The `ip` commands that bring up `lo`. Without root, the network's addresses are in the upper half
 * of 127.0.0.0/8, so `lo` keeps only the lower half.
 */
const loopback = [
  'link set lo up',
  ...(isRootless ? ['address delete 127.0.0.1/8 dev lo', 'address add 127.0.0.1/9 dev lo'] : []),
];

/** Routes loopback addresses, and lets servers bind every port; see the kernel's ip-sysctl.rst. */
const rootlessSettings: readonly string[] = isRootless
  ? [
      'echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet',
      'echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start',
    ]
  : [];

/**
 * Turns on forwarding in the hub, and makes connection tracking liberal: after a network cut, a
 * connection resumes with sequence numbers that strict tracking would reject. That setting's file
 * appears only once a firewall rule exists.
 */
export const hubSettings = [
  'echo 1 >/proc/sys/net/ipv4/ip_forward',
  'echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal',
  // Loose mode, because the ARP requests of a node may carry its fixed address.
  'echo 2 >/proc/sys/net/ipv4/conf/all/rp_filter',
  ...rootlessSettings,
].join(' && ');

const lines = (commands: readonly string[]): string => `${commands.join('\n')}\n`;
