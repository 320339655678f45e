/**
 * This host's address and routes in a run's network.
 *
 * A VPN may send all traffic to a table of its own by a rule (`ip rule`) that comes before the main
 * table. So the routes are in the `local` table too, which the kernel consults first. Unlike a rule
 * of dsp's own, they disappear with the interface however the run ends.
 */
import { execa } from 'execa';
import { environmentError } from '../../../core/errors.ts';
import { hostNetworkHint } from '../exposure.ts';
import type { NetworkAddresses } from './addresses.ts';
import { NoSeparateNetworks } from './no-separate-networks.ts';

/** `own` is this host's interface. Throws if packets for the network would go elsewhere. */
export async function configureHost(own: string, addresses: NetworkAddresses): Promise<void> {
  const { clients, hub, subnet } = addresses;
  const commands = [
    `address add ${clients}/32 dev ${own}`,
    `link set ${own} up`,
    ...['main', 'local'].flatMap((table) => [
      `route add ${hub} dev ${own} src ${clients} table ${table}`,
      `route add ${subnet} via ${hub} dev ${own} onlink src ${clients} table ${table}`,
    ]),
  ];
  const input = `${commands.join('\n')}\n`;
  const { failed, stderr } = await execa('ip', ['-batch', '-'], { input, reject: false });
  if (failed) throw environmentError(`this host's end of the network: ${stderr.trim()}`);
  await refuseDiversion(own, addresses);
}

async function refuseDiversion(own: string, { hub, subnet }: NetworkAddresses): Promise<void> {
  const { stdout, stderr } = await execa('ip', ['route', 'get', hub], {
    stdin: 'ignore',
    reject: false,
  });
  const device = /\bdev (\S+)/.exec(stdout)?.[1];
  if (device === own) return;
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
