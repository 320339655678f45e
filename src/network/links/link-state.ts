/**
 * Installs and removes the faults of one directed link in Toxiproxy. A fault is a toxic on each of
 * the link's lanes (the proxy streams that carry its messages), or a disabled proxy. Removal relies
 * only on the server's state: toxics that are named after the link, and disabled proxies.
 */
import type { HostPair } from '../../core/model/ids.ts';
import type { LinkFault, LinkFaultKind } from '../../core/seams/runtime.ts';
import { hostClock, nsPerMs, sleep } from '../../core/time.ts';
import { type Lane, ownProxies, toxicFor, toxicName } from './faults.ts';
import type { ProxyStates } from './responses.ts';
import { changeChain } from './toxic-chain.ts';
import type { Toxiproxy } from './toxiproxy.ts';
import { ToxiproxyRefusal } from './transport.ts';

/** The keys of an object, so that the compiler reports a missing kind. */
export const allFaultKinds = Object.keys({
  blackhole: 0,
  disconnect: 0,
  delay: 0,
  limit: 0,
  slice: 0,
  reset: 0,
  break: 0,
} satisfies Record<LinkFaultKind, 0>) as LinkFaultKind[];

/**
 * Installs the fault, replacing one of the same kind. If it fails halfway, `undoFaults` can remove
 * the rest, and other faults of the link may be lost.
 */
export async function installFault(
  toxiproxy: Toxiproxy,
  link: HostPair,
  lanes: readonly Lane[],
  fault: LinkFault,
): Promise<void> {
  if (fault.kind === 'disconnect') {
    for (const proxy of ownProxies(lanes)) await toxiproxy.setEnabled(proxy, false);
    return;
  }
  for (const lane of lanes) {
    const added = toxicFor(link, fault, lane);
    const { toxics } = await toxiproxy.proxy(lane.proxy);
    await changeChain(toxiproxy, lane, toxics, (chain) => [
      ...chain.filter(({ name }) => name !== added.name),
      added,
    ]);
  }
}

/**
 * Makes the connection attempts on a disconnected link visible in the server's log, from which dsp
 * learns whether the link is used. A disabled proxy refuses connections without logging them. So a
 * stand-in proxy takes over its address, and closes every connection at once, as a proxy does in
 * front of a dead node.
 */
export async function logRefusals(toxiproxy: Toxiproxy, lanes: readonly Lane[]): Promise<void> {
  const states = await toxiproxy.proxies();
  const missing = ownProxies(lanes).filter((proxy) => !states.has(refusingProxy(proxy)));
  if (missing.length === 0) return;
  await toxiproxy.populate(
    missing.map((proxy) => ({
      name: refusingProxy(proxy),
      listen: states.get(proxy)!.listen,
      upstream: invalidAddress,
      enabled: true,
    })),
  );
}

/** The name of the stand-in that `logRefusals` creates for a proxy. */
export const refusingProxy = (proxy: string): string => `${proxy}:refusing`;

/**
 * The upstream of a stand-in proxy. It has no port, so dialling fails before any packet is sent.
 */
const invalidAddress = 'nowhere';

/** Removes every fault of these kinds that the server lists; there may be none. */
export async function undoFaults(
  toxiproxy: Toxiproxy,
  link: HostPair,
  lanes: readonly Lane[],
  kinds: readonly LinkFaultKind[],
): Promise<void> {
  const states = await toxiproxy.proxies();
  const isUndone = toxicsOf(link, kinds);
  if (kinds.includes('delay')) await drainDelays(toxiproxy, link, lanes, states);
  for (const lane of lanes) {
    const { toxics = [] } = states.get(lane.proxy) ?? {};
    await changeChain(toxiproxy, lane, toxics, (chain) =>
      chain.filter((toxic) => !isUndone(toxic)),
    );
  }
  if (!kinds.includes('disconnect')) return;
  for (const proxy of ownProxies(lanes)) {
    if (states.has(refusingProxy(proxy))) await toxiproxy.removeProxy(refusingProxy(proxy));
    if (states.get(proxy)?.enabled !== true) await enable(toxiproxy, proxy);
  }
}

const drainMs = 100;

/**
 * Sets the link's delay to zero, and lets what it holds flow out. When Toxiproxy removes a toxic,
 * it waits 5 s for each held chunk whose receiver has gone, and blocks the whole proxy meanwhile.
 */
async function drainDelays(
  toxiproxy: Toxiproxy,
  link: HostPair,
  lanes: readonly Lane[],
  states: ProxyStates,
): Promise<void> {
  const isDelay = toxicsOf(link, ['delay']);
  const delayed = lanes.filter(({ proxy }) => states.get(proxy)?.toxics.some(isDelay));
  if (delayed.length === 0) return;
  const none = { kind: 'delay', latencyMs: 0, jitterMs: 0 } as const;
  for (const lane of delayed) await toxiproxy.updateToxic(lane.proxy, toxicFor(link, none, lane));
  await sleep(hostClock, drainMs * nsPerMs);
}

/**
 * Whether the link has no fault of these kinds, so that there is nothing to undo. False if one of
 * the link's proxies is missing.
 */
export const isFaultFree = (
  link: HostPair,
  lanes: readonly Lane[],
  kinds: readonly LinkFaultKind[],
  states: ProxyStates,
): boolean =>
  (!kinds.includes('disconnect') ||
    ownProxies(lanes).every((proxy) => states.get(proxy)?.enabled === true)) &&
  lanes.every(({ proxy }) => states.get(proxy)?.toxics.some(toxicsOf(link, kinds)) === false);

/** Matches the toxics of these kinds of faults. */
function toxicsOf(
  link: HostPair,
  kinds: readonly LinkFaultKind[],
): (toxic: { readonly name: string }) => boolean {
  const names = new Set(kinds.map((kind) => toxicName(link, kind)));
  return ({ name }) => names.has(name);
}

const portFreeMsMax = 5000;
const retryMs = 50;

/**
 * Enables a proxy, and retries while its port is in use. While the proxy was disabled, the system
 * may have assigned the port to an outgoing connection.
 */
async function enable(toxiproxy: Toxiproxy, name: string): Promise<void> {
  const deadline = AbortSignal.timeout(portFreeMsMax);
  for (;;) {
    try {
      return await toxiproxy.setEnabled(name, true);
    } catch (error) {
      const taken = error instanceof ToxiproxyRefusal && error.reason.includes('already in use');
      if (!taken || deadline.aborted) throw error;
      await sleep(hostClock, retryMs * nsPerMs);
    }
  }
}
