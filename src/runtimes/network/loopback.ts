/**
 * Chooses the addresses on this host at which nodes and links of a run listen.
 *
 * On Linux all of 127.0.0.0/8 is loopback, so each run gets its own address, derived from dsp's
 * pid: concurrent runs do not collide, and ports are the same in every run. On other systems, free
 * ports of 127.0.0.1 are used.
 */
import { createServer } from 'node:net';
import { environmentError, DspError } from '../../core/errors.ts';
import type { Address } from '../../core/seams/system.ts';

export async function freeAddresses(count: number): Promise<Address[]> {
  return process.platform === 'linux' ? portsOnFreeHost(count) : freePorts('127.0.0.1', count);
}

/** Returns `count` loopback addresses on each of which all the given ports are free. Linux only. */
export async function freeHosts(count: number, ports: readonly number[]): Promise<string[]> {
  // The ports that were taken at every address so far, for the error message.
  let takenEverywhere = new Set(ports);
  for (let attempt = 0; attempt < hostsTried; attempt++) {
    const begin = nextRunNumber() * hostsPerRun;
    const hosts = Array.from({ length: count }, (_, i) => loopbackHost(manyHosts, begin + i));
    const addresses = hosts.flatMap((host) => ports.map((port) => ({ host, port })));
    const taken = await Promise.all(addresses.map(isTaken));
    if (!taken.includes(true)) return hosts;
    const free = addresses.filter((_, i) => !taken[i]).map(({ port }) => port);
    takenEverywhere = takenEverywhere.difference(new Set(free));
  }
  const [port] = takenEverywhere;
  const hint =
    'stop the server that listens there; dsp clean removes what earlier runs left behind';
  if (port !== undefined) throw new PortInUse(port, hint);
  throw environmentError(
    `no ${count} loopback addresses with the ports ${ports.join(', ')} free were found in ${hostsTried} tries`,
    hint,
  );
}

export class PortInUse extends DspError {
  constructor(port: number, hint: string) {
    super('environment', `port ${port} is in use at every loopback address`, { hint });
  }
}

/**
 * Yields the first three bytes of loopback subnets that a run may try to reserve, from 127.128 up.
 */
export function* loopbackSubnets(): Generator<string> {
  for (let attempt = 0; attempt < hostsTried; attempt++) {
    const begin = nextRunNumber() * hostsPerRun;
    yield loopbackHost(manyHosts, begin).replace(/\.0$/, '');
  }
}

/**
 * The size of each run's range of addresses. A run that needs more extends into the next run's
 * range. If one of its addresses is in use, the following range is tried.
 */
const hostsPerRun = 256;

/**
 * The first port of a run with one address. It is below the range that the system uses for outgoing
 * connections.
 */
const portFirst = 7001;
const hostsTried = 64;
let runsOfThisProcess = 0;

/** How many run numbers a process can take before they overlap with those of the next pid. */
const runNumbersPerPid = 16;

/** Returns a new number at each call, from which an attempt's addresses are derived. */
const nextRunNumber = (): number => process.pid * runNumbersPerPid + runsOfThisProcess++;

async function portsOnFreeHost(count: number): Promise<Address[]> {
  for (let attempt = 0; attempt < hostsTried; attempt++) {
    const host = loopbackHost(oneHost, nextRunNumber());
    const addresses = Array.from({ length: count }, (_, i) => ({ host, port: portFirst + i }));
    const taken = await Promise.all(addresses.map(isTaken));
    if (!taken.includes(true)) return addresses;
  }
  throw environmentError(
    `no loopback address with ${count} free ports from ${portFirst} on was found in ${hostsTried} tries`,
    'dsp clean removes what earlier runs left behind',
  );
}

/**
 * 127.0.0.1 is avoided, because users run their own servers there. 127.1 to 127.127 are for runs
 * that need one address each, the rest for runs that need many.
 */
const oneHost = { from: 1, count: 127 };
const manyHosts = { from: 128, count: 127 };

/**
 * The address with this number in the range, wrapping around. `range` gives the values of the
 * second byte, each of which has 65,536 addresses.
 */
function loopbackHost(range: typeof oneHost, ordinal: number): string {
  const index = ordinal % (range.count * 65_536);
  return `127.${range.from + Math.floor(index / 65_536)}.${(index >>> 8) & 255}.${index & 255}`;
}

const isTaken = (address: Address): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(true));
    server.listen({ ...address, exclusive: true }, () => server.close(() => resolve(false)));
  });

/** Requests all free ports from the system at once, so that no two are equal. */
async function freePorts(host: string, count: number): Promise<Address[]> {
  const servers = Array.from({ length: count }, () => createServer());
  const addresses = await Promise.all(
    servers.map(
      (server) =>
        new Promise<Address>((resolve, reject) => {
          server.once('error', reject);
          server.listen({ host, port: 0 }, () => {
            const address = server.address();
            resolve({
              host,
              port: typeof address === 'object' && address !== null ? address.port : 0,
            });
          });
        }),
    ),
  );
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return addresses;
}
