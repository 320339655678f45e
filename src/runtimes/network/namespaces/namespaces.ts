/**
 * The network namespaces of a run: one for each node, and the hub that connects them with each
 * other and with this host. They have no names, so they disappear with their last process, and
 * their interfaces with them. Linux only, as root.
 */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { environmentError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/ids.ts';
import { type NetworkAddresses, networksMax } from './addresses.ts';

/** The processes that keep the namespaces open. */
export interface Namespaces {
  readonly hub: number;
  readonly nodes: ReadonlyMap<NodeId, number>;
}

/** The command that runs another one in the namespace of this process. */
export const inNetworkOf = (pid: number): readonly string[] => [
  'nsenter',
  `--net=/proc/${pid}/ns/net`,
];

/** Not a valid name for a node. */
const hubName = ':hub';
const keeper = 'echo "$0" $$; exec tail -f /dev/null';
/** Waits until it has been recorded, and ends if the controller is killed before that. */
const keepers = `echo; read recorded || exit; for node; do unshare --net sh -c '${keeper}' "$node" & done; ${keeper}`;

/** Opens the namespaces. `onSpawn` receives the process whose group has all keepers. */
export async function openNamespaces(
  nodes: readonly NodeId[],
  onSpawn: (pid: number) => void,
): Promise<Namespaces> {
  const started = execa('unshare', ['--net', 'sh', '-c', keepers, hubName, ...nodes], {
    stdin: 'pipe',
    stderr: 'pipe',
    buffer: false,
    reject: false,
    killDescendants: true,
  });
  if (started.pid === undefined) throw environmentError('unshare could not be started');
  // Its first line says that it has left this host's network, where nothing may be cleaned up.
  await Promise.race([once(started.stdout, 'data'), started]);
  onSpawn(started.pid);
  started.stdin.end('\n');
  const pids = new Map<string, number>();
  const lines = createInterface(started.stdout);
  lines.on('line', (line) => {
    const [name = '', pid] = line.split(' ');
    pids.set(name, Number(pid));
    if (pids.size > nodes.length) lines.close();
  });
  await Promise.race([once(lines, 'close'), started]);
  if (pids.size <= nodes.length) throw environmentError('the nodes got no networks of their own');
  return { hub: pids.get(hubName)!, nodes: new Map(nodes.map((node) => [node, pids.get(node)!])) };
}

/** Runs a command in the namespace of the process, with this input. Returns its output. */
export async function inNetwork(
  pid: number,
  command: readonly string[],
  input = '',
): Promise<string> {
  const [file, ...args] = [...inNetworkOf(pid), ...command] as [string, ...string[]];
  const { failed, stdout, stderr } = await execa(file, args, { input, reject: false });
  if (failed) throw environmentError(`${command.join(' ')} failed: ${stderr.trim()}`);
  return stdout;
}

/** The name of this host's end of a network; it exists once, so it also reserves the number. */
const interfaceOf = (network: number): string => `dsp${network}`;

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
    'dsp clean ends what earlier runs left behind',
  );
}

export async function disconnectHost(network: number): Promise<void> {
  const link = ['link', 'delete', interfaceOf(network)];
  await execa('ip', link, { stdin: 'ignore', reject: false });
}

/** Gives all interfaces their addresses, and sets the way between them. */
export async function configure(
  { hub, nodes }: Namespaces,
  network: number,
  addresses: NetworkAddresses,
): Promise<void> {
  const own = interfaceOf(network);
  await onHost([
    `address add ${addresses.clients}/32 dev ${own}`,
    `link set ${own} up`,
    `route add ${addresses.hub} dev ${own} src ${addresses.clients}`,
    `route add ${addresses.subnet} via ${addresses.hub} dev ${own} src ${addresses.clients}`,
  ]);
  const ways = Array.from(nodes, ([node, pid], i) => [
    `link add node${i} type veth peer name eth0 netns ${pid}`,
    `link set node${i} up`,
    `route add ${addresses.of(node)} dev node${i} src ${addresses.hub}`,
  ]);
  await inNetwork(
    hub,
    ['sh', '-c', `${settings} && exec ip -batch -`],
    lines([
      'link set lo up',
      `address add ${addresses.hub}/32 dev host`,
      'link set host up',
      `route add ${addresses.clients} dev host src ${addresses.hub}`,
      // Where proxies reach nodes; replaced before a packet leaves.
      `route add 10.0.0.0/8 via ${addresses.clients} dev host src ${addresses.hub}`,
      `route add default via ${addresses.clients} dev host`,
      ...ways.flat(),
    ]),
  );
  await Promise.all(
    Array.from(nodes, ([node, pid]) =>
      inNetwork(
        pid,
        ['ip', '-batch', '-'],
        lines([
          'link set lo up',
          'link set eth0 up',
          `address add ${addresses.of(node)}/32 dev eth0`,
          `route add ${addresses.hub} dev eth0`,
          `route add default via ${addresses.hub} dev eth0`,
        ]),
      ),
    ),
  );
}

/**
 * After a cut, a connection goes on with numbers that the firewall would take for wrong ones. The
 * second file appears with the first rule.
 */
const settings = [
  'echo 1 >/proc/sys/net/ipv4/ip_forward',
  'echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_be_liberal',
].join(' && ');

const lines = (commands: readonly string[]): string => `${commands.join('\n')}\n`;

async function onHost(commands: readonly string[]): Promise<void> {
  const { failed, stderr } = await execa('ip', ['-batch', '-'], {
    input: lines(commands),
    reject: false,
  });
  if (failed) throw environmentError(`this host's end of the network: ${stderr.trim()}`);
}
