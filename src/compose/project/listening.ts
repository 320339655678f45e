/**
 * Works out the ports of a role. In Compose every port of a service is reachable, declared or not,
 * but dsp needs a link for each. So it also looks at the image, and at the addresses in the other
 * services' settings, such as `http://etcd1:2380`.
 */
import { present } from '../../core/data/present.ts';
import type { Stage } from './dockerfile.ts';
import type { Group } from './groups.ts';
import { knownImage, type KnownImage } from './images.ts';
import { settingsOf, type Service } from './service.ts';
import { unique } from './values.ts';

/** These fields of a role. */
export interface Listening {
  readonly ports?: {
    readonly client: number;
    readonly peers?: readonly number[];
    readonly others?: Readonly<Record<string, number>>;
  };
  readonly probe?: NonNullable<KnownImage['probe']>;
  readonly clientProbe?: NonNullable<KnownImage['probe']>;
}

/** Empty for a job or a worker. `stage` is that of the Dockerfile, if the role is built here. */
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
  const usual = [configured ?? readyMadePort ?? known?.port ?? []].flat();
  const implied = isServer ? [...usual, ...(stage?.ports ?? [])] : [];
  const explicit = unique([...declared, ...addressed]);
  // A known image serves its usual port beside a declared one, such as that of a web console.
  const all =
    known && isServer ? [...usual, ...explicit] : explicit.length > 0 ? explicit : implied;
  const betweenMembers = members.length > 1 ? portsAddressed(hosts, members) : [];
  const preferred = [...usual, ...declared, ...implied].find((port) => all.includes(port));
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

function portsAddressed(hosts: readonly string[], by: readonly Service[]): number[] {
  // In `postgres://db:1234@db/shop`, 1234 is a password.
  const addresses = settingsOf(by).matchAll(/(?<![\w.-])([\w.-]+):(\d{1,5})(?![\w@.])/g);
  const found = [...addresses]
    .filter(([, host]) => hosts.includes(host!))
    .map(([, , port]) => port);
  // DB_HOST=db with DB_PORT=5433.
  const paired = by.flatMap(({ environment }) =>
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
