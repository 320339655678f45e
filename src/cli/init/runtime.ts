/** Chooses between processes and containers, by what the system needs and this host has. */
import { isPrivileged } from '../../core/host/privileges.ts';
import type { ReadyMade } from '../../compose/project/images.ts';
import { programPath } from './programs.ts';
import { readProjectFile } from './project-files.ts';
import type { InitRow } from './row.ts';
import { serverOfImage } from './stock-servers.ts';

export interface Host {
  readonly isLinux: boolean;
  readonly allowsNamespaces: boolean;
  readonly hasDocker: boolean;
  /** The kinds of databases whose servers are installed. */
  readonly installed: readonly ReadyMade[];
}

/** Each kind of database, with the names of its server program; `a|b` is either of the two. */
const programs = [
  ['postgres', 'postgres'],
  ['mysql', 'mysqld|mariadbd'],
  ['redis', 'redis-server|valkey-server'],
] as const;

export const thisHost = (): Host => ({
  isLinux: process.platform === 'linux',
  allowsNamespaces:
    isPrivileged ||
    readProjectFile('/proc/sys/kernel/apparmor_restrict_unprivileged_userns')?.trim() !== '1',
  hasDocker: Boolean(process.env['DOCKER_HOST'] ?? programPath('docker')),
  installed: programs.filter(([, names]) => programPath(names)).map(([kind]) => kind),
});

/**
 * What a role needs in order to run: a database server, a container image, Node.js, or a
 * `toolchain` that first builds or installs the program on the host.
 */
export type Need = ReadyMade | 'image' | 'toolchain' | 'node' | 'nothing';

export interface RuntimeChoice {
  readonly usesDocker: boolean;
  /** The reason, and what to install. */
  readonly rows: readonly InitRow[];
}

/**
 * `needs` maps each role to its need. If `hasImages` is false, Docker is chosen only when there is
 * no alternative, because the user would have to write a Dockerfile first.
 */
export function chooseRuntime(
  host: Host,
  needs: ReadonlyMap<string, Need>,
  hasImages: boolean,
): RuntimeChoice {
  const rolesWith = (need: Need): string =>
    [...needs.keys()].filter((role) => needs.get(role) === need).join(', ');
  const imageRoles = rolesWith('image');
  const toolchainRoles = rolesWith('toolchain');
  const missingDatabases = programs
    .filter(([kind]) => rolesWith(kind) !== '' && !host.installed.includes(kind))
    .map(([kind]) => serverOfImage(kind)!);
  const canUseDocker = host.hasDocker && hasImages;
  // The reasons to choose Docker. The first that applies is shown to the user.
  const reasons: readonly (readonly [boolean, string])[] = [
    [!host.isLinux, 'servers run as processes only on Linux'],
    [imageRoles !== '', `for ${imageRoles}; docs/guides/compose.md says how to run without it`],
    [
      canUseDocker && toolchainRoles !== '',
      `for ${toolchainRoles}; docs/guides/compose.md says how to run without it`,
    ],
    [canUseDocker && missingDatabases.length > 0, `${missingDatabases[0]?.title} is not installed`],
    [canUseDocker && !host.allowsNamespaces, 'this host forbids user namespaces'],
  ];
  const reason = reasons.find(([applies]) => applies)?.[1];
  if (reason !== undefined) {
    const install = host.hasDocker ? [] : [['next', 'install Docker', 'it is not on PATH']];
    return { usesDocker: true, rows: [['runtime', 'docker', reason], ...install] };
  }
  const rows = [
    ...missingDatabases.map(({ install, title }) => ['next', install, `${title} is not installed`]),
    ...(toolchainRoles === ''
      ? []
      : [['next', `build or install ${toolchainRoles}`, 'it runs as a process']]),
  ];
  return { usesDocker: false, rows };
}
