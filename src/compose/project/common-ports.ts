/**
 * Infers the ports of a service, or one set of ports for services that are alike. Besides the
 * declared ones it considers the image, and the addresses in other services' settings, such as
 * `http://etcd1:2380`.
 */
import { present } from '../../core/data/present.ts';
import type { ServerPorts } from '../../core/seams/role.ts';
import type { DockerfileStage } from './dockerfile.ts';
import type { Group } from './groups.ts';
import { knownImage, type KnownImage } from './images.ts';
import { movedPortOf, runsSentinel } from './server-ports.ts';
import { searchableSettings, type Service } from './service.ts';
import { hostsOf, isPort } from './settings.ts';
import { unique } from './values.ts';

/** `peers` is present if the members of a cluster address each other at a port of their own. */
export type InferredPorts = Pick<ServerPorts, 'client'> & Partial<ServerPorts>;

/** The fields of a role definition that describe its ports. */
export interface Listening {
  readonly ports?: InferredPorts;
  /**
   * The protocol in which dsp probes the node. A role with peer ports gets `clientProbe` instead.
   */
  readonly probe?: NonNullable<KnownImage['probe']>;
  readonly clientProbe?: NonNullable<KnownImage['probe']>;
}

/**
 * Returns the ports and the probe, or nothing for a job or a worker. `stage` is the role's
 * Dockerfile stage, if it is built here. `readyMadePort` is the client port of the ready-made
 * database role that stands in for the service, if there is one.
 */
export function commonPortsOf(
  { members }: Group,
  services: readonly Service[],
  stage: DockerfileStage | undefined,
  readyMadePort?: number,
  { readsSettings = true } = {},
): Listening {
  const [first] = members;
  if (first.isJob) return {};
  // Collect what the project and the image reveal about ports.
  const hosts = members.flatMap((each) =>
    readsSettings ? hostsOf(each) : [each.name, ...each.aliases],
  );
  const declared = members.flatMap(({ ports }) => ports);
  const addressed = portsAddressed(hosts, services);
  const knownServer = knownImage(first.image ?? stage?.base);
  const configured = configuredPort({
    ...first,
    environment: { ...stage?.environment, ...first.environment },
  });
  // A server that is addressed or published at its usual port is there, whatever else it exposes.
  const isAtUsualPort =
    knownServer !== undefined && [...addressed, ...declared].includes(knownServer.port);
  const moved = isAtUsualPort || !readsSettings ? undefined : movedPortOf(first, stage);
  // Decide whether the service runs its image's server. With another command, that image is often a
  // worker or a client: `psql -f seed.sql`. It still is a server if another service depends on it,
  // or if the command begins with an option or with a name like `redis-server` or `mysqld`.
  const isServer =
    (first.command === undefined && first.entrypoint === undefined) ||
    services.some(({ dependsOn }) => dependsOn.includes(first.name)) ||
    (readsSettings && runsSentinel(first)) ||
    (knownServer !== undefined && /^-|server|d$|^(postgres|redis)$/.test(first.command?.[0] ?? ''));
  // `defaults` has at most one port. `implied` are the ports that follow from the image and its
  // settings, and `explicit` those that the Compose file mentions.
  const defaults = [configured ?? readyMadePort ?? moved ?? knownServer?.port ?? []].flat();
  const implied = isServer ? [...defaults, ...(stage?.ports ?? [])] : [];
  const explicit = unique([...declared, ...addressed]);
  // A known image serves its default port besides declared ones, such as a web console's.
  const explicitOrImplied = explicit.length > 0 ? explicit : implied;
  const allPorts = knownServer && isServer ? [...defaults, ...explicit] : explicitOrImplied;
  // Divide the ports into the client port, the peer ports and the others.
  const betweenMembers = members.length > 1 ? portsAddressed(hosts, members) : [];
  const preferred = [...defaults, ...declared, ...implied].find((port) => allPorts.includes(port));
  const client = preferred ?? allPorts[0];
  if (client === undefined) return {};
  const peers = betweenMembers.filter((port) => port !== client);
  const others = unique(allPorts).filter((port) => port !== client && !peers.includes(port));
  return present({
    ports: {
      client,
      ...(peers.length > 0 && { peers: unique([...peers, ...betweenMembers]) }),
      ...(others.length > 0 && { others: Object.fromEntries(others.map((p) => [`port${p}`, p])) }),
    },
    probe: peers.length > 0 ? undefined : knownServer?.probe,
    clientProbe: peers.length > 0 ? knownServer?.probe : undefined,
  });
}

/** Ignores fixed addresses and the settings of known servers. Configurations rely on the result. */
export const plainPortsOf: typeof commonPortsOf = (group, services, stage, readyMadePort) =>
  commonPortsOf(group, services, stage, readyMadePort, { readsSettings: false });

/** The ports at which the settings of `senders` address any of these hosts. */
export function portsAddressed(hosts: readonly string[], senders: readonly Service[]): number[] {
  // Finds `host:port`, unless an `@` follows: in `postgres://db:1234@db/shop`, 1234 is a password.
  const addresses = searchableSettings(senders).matchAll(
    /(?<![\w.-])([\w.-]+):(\d{1,5})(?![\w@.])/g,
  );
  const found = [...addresses]
    .filter(([, host]) => hosts.includes(host!))
    .map(([, , port]) => port);
  // Finds pairs of variables, such as DB_HOST=db with DB_PORT=5433.
  const paired = senders.flatMap(({ environment }) =>
    Object.entries(environment)
      .filter(([name, value]) => name.endsWith('_HOST') && hosts.includes(value))
      .map(([name]) => environment[name.replace(/HOST$/, 'PORT')]),
  );
  return unique([...found, ...paired].map(Number).filter(isPort));
}

/** The port that the service's own command (`--port`, `-c port=`) or environment sets. */
export function configuredPort({ command = [], environment, image }: Service): number | undefined {
  const inCommand = /(?:^| )(?:--port[= ]|-c port=)(\d+)/.exec(command.join(' '))?.[1];
  const variable = knownImage(image)?.probe === 'postgresql' ? 'PGPORT' : 'PORT';
  return [inCommand, environment[variable]].map(Number).find(isPort);
}
