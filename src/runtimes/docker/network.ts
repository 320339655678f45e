/**
 * Creates the private Docker network of a run, and assigns an IP address in it to each link, the
 * proxy through which one node reaches another.
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import { environmentError } from '../../core/errors.ts';
import { daemonMessage, type Docker } from './daemon.ts';
import type { Labels } from './labels.ts';

export interface RunNetwork {
  readonly name: string;
  /** `172.18.0.0/16`. */
  readonly subnet: string;
}

/** Creates a network. Docker chooses its address range, so that networks do not overlap. */
export async function createNetwork(
  docker: Docker,
  name: string,
  labels: Labels,
): Promise<RunNetwork> {
  try {
    const network = await docker.createNetwork({
      Name: name,
      Driver: 'bridge',
      CheckDuplicate: true,
      Labels: { ...labels },
    });
    const { IPAM } = (await network.inspect()) as {
      readonly IPAM?: { readonly Config?: readonly { readonly Subnet?: string }[] };
    };
    const subnet = IPAM?.Config?.find(({ Subnet }) => Subnet?.includes('.'))?.Subnet;
    if (subnet === undefined) throw new Error('it has no IPv4 range');
    return { name, subnet };
  } catch (cause) {
    const reason = daemonMessage(cause);
    throw environmentError(
      `cannot create a network for the run: ${reason}`,
      /address pool|overlap|subnet/i.test(reason)
        ? 'its address ranges are used up: dsp clean and docker network prune free those of runs that are over'
        : undefined,
      cause,
    );
  }
}

/**
 * Addresses besides those of nodes and links: network, gateway, broadcast, Toxiproxy and a margin.
 * Docker assigns the lowest free address, so restarts use none up.
 */
const reservedAddressCount = 8;

/**
 * An address for every link, by link name. They are taken from the top of the range, because Docker
 * assigns its own from the bottom.
 */
export function linkAddresses(subnet: string, links: readonly Link[]): ReadonlyMap<string, string> {
  const [base = '', bits = ''] = subnet.split('/');
  const first = base.split('.').reduce((number, part) => number * 256 + Number(part), 0);
  const size = 2 ** (32 - Number(bits));
  const nodeCount = new Set(links.map(({ to }) => to)).size;
  if (links.length + nodeCount + reservedAddressCount > size) {
    throw environmentError(
      `the range ${subnet} that Docker gave the run is too small for ${links.length} links`,
      "use fewer nodes, or widen the daemon's default-address-pools",
    );
  }
  const broadcast = first + size - 1;
  return new Map(links.map((link, i) => [linkName(link), dotted(broadcast - 1 - i)]));
}

/** Formats a 32-bit number as an IPv4 address. */
const dotted = (number: number): string =>
  [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
