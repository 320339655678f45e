/**
 * Finds services that reach each other through the host or a shared loopback interface. dsp gives
 * each node its own network and publishes no port, since it could not cut such a path.
 */
import { isIPv4 } from 'node:net';
import { namesPortOf, namesMembers } from '../../project/kinship.ts';
import { advertisedListenersOf } from '../../project/server-ports.ts';
import type { Service } from '../../project/service.ts';
import {
  addressesIn,
  meansLocalhost,
  isOwnHost,
  settingsOf,
  type WrittenAddress,
} from '../../project/settings.ts';
import {
  type ReachObstacle,
  positionOfSetting,
  type ReachCheck,
  type ReachContext,
} from './obstacle.ts';

/**
 * Services that all have the mode `host` do reach each other at localhost. An exporter with that
 * mode, or a job without a network, works the same without the key.
 */
export const checkNetworkMode: ReachCheck = (service, context) => {
  const { mode } = service.network;
  if (mode === undefined) return undefined;
  const at = ['network_mode'] as const;
  const isHonoured = (other: Service): boolean => mode === 'host' && other.network.mode === mode;
  const others = context.services.filter((other) => other !== service && !isHonoured(other));
  const isMember = !context.peersOf(service).every(isHonoured);
  if (mode === 'none') {
    if (!isMember && !others.some((other) => namesPortOf(other, service))) return undefined;
    const problem = `dsp cannot keep ${service.name} off the network, so others would reach it`;
    return { at, problem, hint: 'remove the key, or list the service in compose.exclude' };
  }
  const problem = `dsp gives each node its own network, so "${mode}" cannot apply`;
  for (const other of others) {
    const advice =
      adviceForLocalhost(service, other, context) ?? adviceForLocalhost(other, service, context);
    if (advice !== undefined) return { at, problem, hint: `remove the key, and ${advice}` };
  }
  if (!isMember) return undefined;
  return { at, problem, hint: 'remove the key, and let the members address each other by name' };
};

/** A service passes the addresses in these settings on, and does not connect to them. */
const forBrowsers = /\b(cors|origins?|redirect|frontend|public)\b/;

/** Undefined unless `sender` reaches `receiver` at localhost. */
function adviceForLocalhost(
  sender: Service,
  receiver: Service,
  { portsOf, isOutside, services }: ReachContext,
): string | undefined {
  const namespace = namespaceOf(sender, services);
  const isShared = namespace === namespaceOf(receiver, services);
  for (const { host, port, setting } of addressesIn(sender)) {
    if (!meansLocalhost(host) || isOutside(port) || forBrowsers.test(setting.name)) continue;
    const published = namespace === 'host' ? targetOf(port, receiver) : undefined;
    // A sidecar declares no ports: the service whose network it uses does that.
    const mayListen =
      portsOf(receiver).includes(port) ||
      (namespace !== 'host' && portsOf(receiver).length === 0 && !portsOf(sender).includes(port));
    const target = isShared && mayListen ? port : published;
    if (target !== undefined)
      return `write ${receiver.name}:${target} for ${host}:${port} in ${sender.name}`;
  }
  return undefined;
}

function namespaceOf({ name, network: { mode } }: Service, services: readonly Service[]): string {
  if (mode === undefined || mode === 'none') return `service:${name}`;
  const owner = services.find(({ aliases }) =>
    aliases.some((each) => mode === `container:${each}`),
  );
  return owner ? `service:${owner.name}` : mode.replace(/^container:/, 'service:');
}

/** In the host's network, a port of localhost leads to the service that is known to have it. */
export const checkLocalhostPeers: ReachCheck = (
  service,
  { services, peersOf, portsOf, isOutside },
) => {
  if (service.network.mode !== 'host' || peersOf(service).length === 0) return undefined;
  const known = new Set(services.filter(({ network }) => network.mode === 'host').flatMap(portsOf));
  const unknown = addressesIn(service).find(
    ({ host, port, setting }) =>
      meansLocalhost(host) && namesMembers(setting) && !known.has(port) && !isOutside(port),
  );
  return (
    unknown && {
      at: positionOfSetting(unknown.setting, `:${unknown.port}`),
      problem: `dsp cannot tell which service listens at ${unknown.host}:${unknown.port}`,
      hint: 'list the ports of each member in its `expose`, the client port first',
    }
  );
};

/** A member that dials `host.docker.internal:7002`, which another member publishes. */
export const checkPublishedPeers: ReachCheck = (service, context) => {
  const viaHost = addressesIn(service).filter(
    ({ host, port }) => isDockerHost(host, service, context) && !context.isOutside(port),
  );
  for (const address of viaHost) {
    const peer = context.peersOf(service).find((each) => targetOf(address.port, each));
    // With its name in another setting, this address is one that is given to outside clients.
    if (peer && !namesPortOf(service, peer)) return throughHost(address, peer);
  }
  return undefined;
};

/** A member that tells its peers to reach it at the host. */
export const checkAdvertisedHost: ReachCheck = (service, context) => {
  if (context.peersOf(service).length === 0) return undefined;
  const isHost = (host: string): boolean => isDockerHost(host, service, context);
  const listeners = advertisedListenersOf(service);
  if (listeners.length > 0 && listeners.every(({ host }) => isHost(host)))
    return throughHost(listeners[0]!, service);
  const setting = settingsOf(service).find(
    ({ name, value }) => /(announce-ip|advertised-host-name)$/.test(name) && isHost(value),
  );
  if (setting === undefined || listeners.length > 0) return undefined;
  return {
    at: positionOfSetting(setting, 'announce-ip'),
    problem: `its peers would reach it through the host at ${setting.value}, where dsp publishes no port`,
    hint: `remove the setting and the ports that go with it, or advertise ${service.name}`,
  };
};

const throughHost = (
  { host, port, setting }: WrittenAddress,
  receiver: Service,
): ReachObstacle => ({
  at: positionOfSetting(setting, `:${port}`),
  problem: `${host}:${port} leads to ${receiver.name} through the host, where dsp publishes no port`,
  hint: `write ${receiver.name}:${targetOf(port, receiver) ?? port}, and likewise for the other members`,
});

const targetOf = (port: number, { network }: Service): number | undefined =>
  network.published.find(({ published }) => published === port)?.target;

/** An IP address that no service has is taken as one of the host's. */
function isDockerHost(written: string, service: Service, { services }: ReachContext): boolean {
  const host = service.network.extraHosts.find(({ name }) => name === written)?.target ?? written;
  if (/^(host-gateway|\w+\.(docker|containers)\.internal|docker\.for\..+)$/.test(host)) return true;
  return isIPv4(host) && !meansLocalhost(host) && !services.some((each) => isOwnHost(host, each));
}
