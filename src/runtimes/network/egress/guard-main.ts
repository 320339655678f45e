/**
 * The entry point of the guard, which runs in one node's network. It installs the firewall that
 * blocks outbound connections, and serves the node's DNS queries. The firewall redirects allowed
 * connections to the guard, which tunnels them to dsp's main process as JSON lines on standard
 * input and output. It exits when its input ends; the firewall stays.
 */
import { execFileSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, createServer, isIPv6 } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { createInterface } from 'node:readline';
import { hostClock, nsPerMs } from '../../../core/time.ts';
import { NameTable } from '../names/name-table.ts';
import { reverseResponse } from '../names/reverse-dns.ts';
import { attemptsIn } from './attempts.ts';
import { dnsResponse } from './dns.ts';
import type { FromGuard, GuardConfig, ToGuard } from './guard.ts';
import { OutsideNames } from './names.ts';
import { isLoopback, type EgressRoute } from './policy.ts';
import { egressRules, egressTable, type Redirect } from './rules.ts';
import { Tunnel } from './tunnel.ts';

const send = (message: FromGuard): void =>
  void process.stdout.write(`${JSON.stringify(message)}\n`);
const run = (file: string, ...args: readonly string[]): string =>
  execFileSync(file, args, { encoding: 'utf8', stdio: 'pipe' });

process.on('uncaughtException', (error: NodeJS.ErrnoException & { stderr?: string }) => {
  const why = error.code === 'ENOENT' ? `${error.path} is not installed` : error.stderr;
  process.stderr.write(why || error.message, () => process.exit(1));
});

const policy = JSON.parse(process.argv[2]!) as GuardConfig;
const hosts = new NameTable(policy.hosts, () => hostClock.now() / nsPerMs);
const names = new OutsideNames(
  policy.names,
  policy.hostname ?? hostname(),
  policy.hosts.map(({ host }) => host),
);
const tunnel = new Tunnel(send);
let lastConnectionId = 0;

const resolver = createSocket('udp4', (query, { address, port }) => {
  const response =
    reverseResponse(query, (ipAddress) => hosts.nameOf(ipAddress)) ??
    dnsResponse(query, addressesOf);
  if (response !== undefined) resolver.send(response, port, address, () => {});
});
await once(resolver.bind(0, '127.0.0.1'), 'listening');
const redirects = await Promise.all(policy.routes.map(listenFor));
run('nft', egressRules(policy, resolver.address().port, redirects.flat()));

for await (const line of createInterface(process.stdin)) {
  const message = JSON.parse(line) as ToGuard;
  if (message.kind === 'report') {
    const table = run('nft', '--json', '--numeric', 'list', 'table', 'inet', egressTable);
    send({ kind: 'blocked', targets: attemptsIn(table, names, policy) });
  } else if (message.kind === 'names') {
    if (message.hosts !== undefined) hosts.replace(message.hosts);
    send({ kind: 'names', state: hosts.state() });
  } else tunnel.receive(message);
}
process.exit();

/**
 * A name of the cluster resolves to its addresses, and an outside name to a placeholder, if any.
 */
function addressesOf(name: string): readonly string[] {
  return hosts.resolve(name) ?? [names.resolve(name) ?? []].flat();
}

/**
 * Listens on a loopback port for the connections of one allowed route, whose index is `index`.
 * Returns the firewall's redirect to that port, or none for `::1` without IPv6.
 */
async function listenFor(route: EgressRoute, index: number): Promise<readonly Redirect[]> {
  const { address } = route;
  if (address === '::1' && !networkInterfaces()['lo']?.some(({ family }) => family === 'IPv6'))
    return [];
  // The network has no IPv6 route, so a connection would fail before it reached the firewall.
  // Adding the address to `lo` gives it one.
  if (isIPv6(address) && !isLoopback(address))
    run('ip', 'address', 'replace', address, 'dev', 'lo');
  const server = createServer((socket) => {
    lastConnectionId += 1;
    send({ kind: 'open', id: lastConnectionId, route: index });
    tunnel.join(lastConnectionId, socket);
  });
  const backlog = 4096;
  await once(server.listen(0, isIPv6(address) ? '::1' : '127.0.0.1', backlog), 'listening');
  return [{ ...route, listenPort: (server.address() as AddressInfo).port }];
}
