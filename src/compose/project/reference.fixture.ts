/** A project as dsp reads it and as `docker compose config` prints it, in one comparable form. */
import { spawnSync } from 'node:child_process';
import { readProject, type ComposeOptions } from './project.ts';
import type { Service } from './service.ts';
import { mapValues, unique } from './values.ts';

/** The plugin of Docker, or the same program on its own. */
export const composeCommand = [['docker', 'compose'], ['docker-compose']].find(
  ([program, ...words]) => spawnSync(program!, [...words, 'version']).status === 0,
);

type Comparable = Omit<
  Service,
  | 'name'
  | 'envFiles'
  | 'ignored'
  | 'isJob'
  | 'stopSignal'
  | 'stopGraceSeconds'
  | 'lifecycle'
  | 'awaitsHealthOf'
  | 'network'
>;

export const readByDsp = (options: ComposeOptions, folder: string, env: NodeJS.ProcessEnv) =>
  Object.fromEntries(
    readProject(options, folder, env).services.map((service) => {
      const {
        name,
        envFiles: _files,
        ignored: _ignored,
        isJob: _isJob,
        awaitsHealthOf: _health,
        network: _network,
        ...rest
      } = service;
      const {
        stopSignal: _signal,
        stopGraceSeconds: _grace,
        lifecycle: _lifecycle,
        ...comparable
      } = rest;
      return [name, sorted(comparable)];
    }),
  );

/** Throws what Compose says about a project that it rejects. */
export function readByCompose(options: ComposeOptions, cwd: string, env: NodeJS.ProcessEnv) {
  const [program, ...words] = composeCommand!;
  const flags = [
    ...(typeof options.files === 'string' ? [] : options.files).flatMap((file) => ['-f', file]),
    ...(options.profiles ?? []).flatMap((profile) => ['--profile', profile]),
  ];
  const all = [...words, ...flags, 'config', '--format', 'json'];
  const { status, stdout, stderr } = spawnSync(program!, all, { cwd, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  // The output is a Compose file again, with its dollar signs escaped.
  const printed = JSON.parse(stdout.replaceAll('$$', '$')) as Printed;
  return mapValues(printed.services, (_, name) => sorted(convert(name, printed)));
}

type Grants = readonly { source: string; target?: string }[];
type Strings = Record<string, string | null>;

interface Printed extends Partial<
  Record<'secrets' | 'configs', Record<string, { file?: string }>>
> {
  services: Record<string, PrintedService>;
}

interface PrintedService
  extends
    Partial<
      Record<'image' | 'platform' | 'hostname' | 'container_name' | 'user' | 'working_dir', string>
    >,
    Partial<Record<'command' | 'entrypoint' | 'expose' | 'links', string[]>>,
    Partial<Record<'secrets' | 'configs', Grants>> {
  build?: { context: string; dockerfile?: string; args?: Strings; target?: string };
  environment?: Strings;
  depends_on?: object;
  healthcheck?: { test?: string[]; disable?: boolean };
  deploy?: { replicas?: number };
  scale?: number;
  ports?: { target: number; protocol?: string }[];
  volumes?: { type: string; source?: string; target: string; read_only?: boolean }[];
  networks?: Record<string, { aliases?: string[] } | null>;
}

function convert(name: string, printed: Printed): Comparable {
  const { build, healthcheck, ...service } = printed.services[name]!;
  const [kind, ...test] = (healthcheck?.disable === true ? [] : healthcheck?.test) ?? [];
  const aliases = [
    ...Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []),
    service.hostname,
    service.container_name,
    ...Object.values(printed.services)
      .flatMap(({ links = [] }) => links)
      .map((link) => (link.startsWith(`${name}:`) ? link.slice(name.length + 1) : undefined)),
  ];
  return {
    image: service.image,
    build: build && {
      context: build.context,
      dockerfile: build.dockerfile,
      args: withoutNulls(build.args),
      target: build.target,
    },
    platform: service.platform,
    command: service.command ?? undefined,
    entrypoint: service.entrypoint ?? undefined,
    environment: withoutNulls(service.environment),
    dependsOn: Object.keys(service.depends_on ?? {}).filter((other) => other in printed.services),
    healthCheck:
      test.length === 0 ? undefined : kind === 'CMD' ? test : ['/bin/sh', '-c', test.join(' ')],
    replicas: service.scale ?? service.deploy?.replicas ?? 1,
    ports: [
      ...(service.ports ?? []).flatMap((port) => (port.protocol === 'udp' ? [] : [port.target])),
      ...(service.expose ?? []).filter((port) => !port.endsWith('/udp')).flatMap(range),
    ],
    mounts: mountsOf(service, printed),
    aliases: aliases.filter((alias) => alias !== undefined).filter((a) => !(a in printed.services)),
    user: service.user,
    workingFolder: service.working_dir,
  };
}

const mountsOf = (service: PrintedService, printed: Printed): Service['mounts'] => [
  ...(service.volumes ?? []).map(({ type, source = '', target, read_only: readOnly = false }) => ({
    type,
    source: source.replace(/(?<=.)\/$/, ''),
    target,
    readOnly,
  })),
  ...(['secrets', 'configs'] as const).flatMap((kind) =>
    (service[kind] ?? []).flatMap(({ source: name, target: path = name }) => {
      const source = printed[kind]?.[name]?.file;
      const base = kind === 'secrets' ? '/run/secrets/' : '/';
      const target = path.startsWith('/') ? path : base + path;
      return source === undefined ? [] : [{ type: 'bind', source, target, readOnly: true }];
    }),
  ),
];

function range(ports: string): number[] {
  const [first = 0, last = first] = ports.split('-').map((port) => Number.parseInt(port));
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

const withoutNulls = (strings: Strings = {}): Record<string, string> =>
  Object.fromEntries(
    Object.entries(strings).filter((entry): entry is [string, string] => entry[1] !== null),
  );

const sorted = (service: Comparable): Comparable => ({
  ...service,
  build: service.build && {
    ...service.build,
    dockerfile: service.build.dockerfile ?? 'Dockerfile',
  },
  dependsOn: service.dependsOn.toSorted(),
  ports: unique(service.ports).toSorted((a, b) => a - b),
  mounts: service.mounts.toSorted((a, b) => a.target.localeCompare(b.target)),
  aliases: unique(service.aliases).toSorted(),
});
