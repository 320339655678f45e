/**
 * Creates the private Docker network of a run, and assigns an IP address in it to each link, the
 * proxy through which one node reaches another.
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import { environmentError } from '../../core/errors.ts';
import { daemonMessage, type Docker } from './daemon.ts';
import type { Labels } from './labels.ts';
import { isInSubnet } from '../network/views/refusals.ts';

export interface RunNetwork {
  readonly name: string;
  /** `172.18.0.0/16`. */
  readonly subnet: string;
}

/**
 * Creates a network whose range has none of the nodes' fixed addresses, which would collide with
 * those of the proxy or the gateway. A range that has one is held until Docker has chosen the next.
 */
export async function createNetwork(
  docker: Docker,
  name: string,
  labels: Labels,
  fixedAddresses: readonly string[] = [],
): Promise<RunNetwork> {
  await using held = new AsyncDisposableStack();
  for (let attempt = 1; ; attempt++) {
    const network = await createInFreeRange(
      docker,
      attempt > 1 ? `${name}-${attempt}` : name,
      labels,
    );
    if (!fixedAddresses.some((address) => isInSubnet(address, network.subnet))) return network;
    held.defer(() => docker.getNetwork(network.name).remove());
  }
}

/** Docker chooses the address range, so that networks do not overlap. */
async function createInFreeRange(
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
        ? 'its address ranges are exhausted: dsp clean and docker network prune free those of runs that are over'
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
 * assigns its own from the bottom. `taken` addresses at the top are skipped.
 */
export function linkAddresses(
  subnet: string,
  links: readonly Link[],
  taken = 0,
): ReadonlyMap<string, string> {
  const [base = ''] = subnet.split('/');
  const first = base.split('.').reduce((number, part) => number * 256 + Number(part), 0);
  if (!hasRoomFor(subnet, links, taken)) {
    throw environmentError(
      `the range ${subnet} that Docker gave the run is too small for ${links.length} links`,
      "use fewer nodes, or widen the daemon's default-address-pools",
    );
  }
  const broadcast = first + sizeOf(subnet) - 1;
  return new Map(links.map((link, i) => [linkName(link), dotted(broadcast - 1 - taken - i)]));
}

export function hasRoomFor(subnet: string, links: readonly Link[], taken: number): boolean {
  const nodeCount = new Set(links.flatMap(({ from, to }) => [from, to])).size;
  return taken + links.length + nodeCount + reservedAddressCount <= sizeOf(subnet);
}

const sizeOf = (subnet: string): number => 2 ** (32 - Number(subnet.split('/')[1]));

/** Formats a 32-bit number as an IPv4 address. */
const dotted = (number: number): string =>
  [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
