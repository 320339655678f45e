/**
 * Configures this host's address and routes for a run's network.
 *
 * A VPN may send all traffic to a separate routing table, by a rule (`ip rule`) that precedes the
 * main table. So the routes are also added to the `local` table, which the kernel consults first.
 * Unlike a rule, they disappear with the interface however the run ends.
 */
import { execa } from 'execa';
import { environmentError } from '../../../core/errors.ts';
import { hostNetworkHint } from '../exposure.ts';
import type { NetworkAddresses } from './addresses.ts';
import { NoSeparateNetworks } from './no-separate-networks.ts';

/** `hostInterface` is this host's end. Throws if packets for the network would go elsewhere. */
export async function configureHost(
  hostInterface: string,
  addresses: NetworkAddresses,
): Promise<void> {
  const { clients, hub, subnet } = addresses;
  const commands = [
    `address add ${clients}/32 dev ${hostInterface}`,
    `link set ${hostInterface} up`,
    ...['main', 'local'].flatMap((table) => [
      `route add ${hub} dev ${hostInterface} src ${clients} table ${table}`,
      `route add ${subnet} via ${hub} dev ${hostInterface} onlink src ${clients} table ${table}`,
    ]),
  ];
  const input = `${commands.join('\n')}\n`;
  const { failed, stderr } = await execa('ip', ['-batch', '-'], { input, reject: false });
  if (failed) throw environmentError(`this host's end of the network: ${stderr.trim()}`);
  await refuseDiversion(hostInterface, addresses);
}

/**
 * Throws unless the kernel routes packets for the hub, the network's router, through
 * `hostInterface`.
 */
async function refuseDiversion(
  hostInterface: string,
  { hub, subnet }: NetworkAddresses,
): Promise<void> {
  const { stdout, stderr } = await execa('ip', ['route', 'get', hub], {
    stdin: 'ignore',
    reject: false,
  });
  const device = /\bdev (\S+)/.exec(stdout)?.[1];
  if (device === hostInterface) return;
  const why =
    device === undefined
      ? `this host's routing rules reject ${subnet} (${stderr.trim()})`
      : `this host's routing rules send ${subnet} to ${device}`;
  throw new NoSeparateNetworks(
    `cannot give each node a separate network: ${why}`,
    `ip rule lists them: exempt 198.18.0.0/15 from the VPN or proxy that made them; ${hostNetworkHint}`,
    why,
  );
}
