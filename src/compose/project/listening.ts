/**
 * Infers the ports of a role. In Compose every port of a service is reachable, declared or not, but
 * dsp needs a proxy for each. So this also considers the image, and the addresses in other
 * services' settings, such as `http://etcd1:2380`.
 */
import { present } from '../../core/data/present.ts';
import type { Stage } from './dockerfile.ts';
import type { Group } from './groups.ts';
import { knownImage, type KnownImage } from './images.ts';
import { settingsOf, type Service } from './service.ts';
import { unique } from './values.ts';

/** The fields of a role definition that describe its ports. */
export interface Listening {
  readonly ports?: {
    readonly client: number;
    readonly peers?: readonly number[];
    readonly others?: Readonly<Record<string, number>>;
  };
  readonly probe?: NonNullable<KnownImage['probe']>;
  readonly clientProbe?: NonNullable<KnownImage['probe']>;
}

/** Empty for a job or a worker. `stage` is the role's Dockerfile stage, if it is built here. */
export function listeningOf(
  { members }: Group,
  services: readonly Service[],
  stage: Stage | undefined,
  readyMadePort?: number,
): Listening {
  const [first] = members;
  if (first.isJob) return {};
  const hosts = members.flatMap(({ name, aliases }) => [name, ...aliases]);
  const declared = members.flatMap(({ ports }) => ports);
  const addressed = portsAddressed(hosts, services);
  const known = knownImage(first.image ?? stage?.base);
  const configured = configuredPort({
    ...first,
    environment: { ...stage?.environment, ...first.environment },
  });
  // With another command, the image of a server is often a worker or a client: `psql -f seed.sql`.
  const isServer =
    (first.command === undefined && first.entrypoint === undefined) ||
    services.some(({ dependsOn }) => dependsOn.includes(first.name)) ||
    (known !== undefined && /^-|server|d$|^(postgres|redis)$/.test(first.command?.[0] ?? ''));
  const defaults = [configured ?? readyMadePort ?? known?.port ?? []].flat();
  const implied = isServer ? [...defaults, ...(stage?.ports ?? [])] : [];
  const explicit = unique([...declared, ...addressed]);
  // A known image serves its default port besides declared ones, such as a web console's.
  const explicitOrImplied = explicit.length > 0 ? explicit : implied;
  const all = known && isServer ? [...defaults, ...explicit] : explicitOrImplied;
  const betweenMembers = members.length > 1 ? portsAddressed(hosts, members) : [];
  const preferred = [...defaults, ...declared, ...implied].find((port) => all.includes(port));
  const client = preferred ?? all[0];
  if (client === undefined) return {};
  const peers = betweenMembers.filter((port) => port !== client);
  const others = unique(all).filter((port) => port !== client && !peers.includes(port));
  return present({
    ports: {
      client,
      ...(peers.length > 0 && { peers: unique([...peers, ...betweenMembers]) }),
      ...(others.length > 0 && { others: Object.fromEntries(others.map((p) => [`port${p}`, p])) }),
    },
    probe: peers.length > 0 ? undefined : known?.probe,
    clientProbe: peers.length > 0 ? known?.probe : undefined,
  });
}

/** The ports at which the settings of `senders` address any of these hosts. */
function portsAddressed(hosts: readonly string[], senders: readonly Service[]): number[] {
  // In `postgres://db:1234@db/shop`, 1234 is a password.
  const addresses = settingsOf(senders).matchAll(/(?<![\w.-])([\w.-]+):(\d{1,5})(?![\w@.])/g);
  const found = [...addresses]
    .filter(([, host]) => hosts.includes(host!))
    .map(([, , port]) => port);
  // DB_HOST=db with DB_PORT=5433.
  const paired = senders.flatMap(({ environment }) =>
    Object.entries(environment)
      .filter(([name, value]) => name.endsWith('_HOST') && hosts.includes(value))
      .map(([name]) => environment[name.replace(/HOST$/, 'PORT')]),
  );
  return unique([...found, ...paired].map(Number).filter(isPort));
}

function configuredPort({ command = [], environment, image }: Service): number | undefined {
  const inCommand = /(?:^| )(?:--port[= ]|-c port=)(\d+)/.exec(command.join(' '))?.[1];
  const variable = knownImage(image)?.probe === 'postgresql' ? 'PGPORT' : 'PORT';
  return [inCommand, environment[variable]].map(Number).find(isPort);
}

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;
