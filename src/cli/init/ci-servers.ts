/** Determines which server packages a CI job must install. */
import { imageName, readyMadeFor } from '../../compose/project/images.ts';
import { products } from '../../core/products/catalogue.ts';
import type { JobConfiguration } from './ci-configuration.ts';
import type { CiService } from './workflow-text.ts';

/** GitLab's runners forbid mounts, which most Compose services need to run as processes. */
export const switchesToDocker = (config: JobConfiguration, service: CiService): boolean =>
  service === 'gitlab' && config.isAllImages && !config.usesImages && !config.isSimulated;

export const usesDocker = (config: JobConfiguration, service: CiService): boolean =>
  config.usesImages || switchesToDocker(config, service);

/**
 * The names of the images and server programs. A role's command may be a function of a running
 * node, so programs are looked for in `code`, the configuration's source.
 */
const serversOf = ({ images }: JobConfiguration, code: string): string[] => [
  ...images.flatMap((image) => [imageName(image), readyMadeFor(image) ?? []].flat()),
  ...(code.match(/(?<=['"])(\w+-server|etcd|mysqld|mariadbd|valkey\.sh)(?=['"])/g) ?? []),
];

/** dsp needs them to give servers separate networks. */
const networkTools: readonly string[] = ['iproute2', 'nftables'];

/**
 * The apt packages to install: on Ubuntu 26.04 for GitHub, and on Debian 13 for GitLab. Debian has
 * MariaDB instead of MySQL.
 */
export function serverPackages(
  config: JobConfiguration,
  code: string,
  service: CiService,
): readonly string[] {
  const isUbuntu = service === 'github';
  // dsp builds images with Docker's client, which GitHub's runners have.
  if (usesDocker(config, service)) return isUbuntu ? networkTools : ['docker-cli', 'docker-buildx'];
  const postgres = `postgresql-${isUbuntu ? 18 : 17}`;
  const used = serversOf(config, code);
  const has = (pattern: RegExp): boolean => used.some((name) => pattern.test(name));
  const packages: readonly (readonly [RegExp, string])[] = [
    [/^postgres$/, 'postgresql'],
    [/^pgvector$/, `${postgres}-pgvector`],
    [/^postgis$/, `${postgres}-postgis-3`],
    [/^(mysql|mariadb)d?$/, isUbuntu && !has(/^mariadb/) ? 'mysql-server' : 'mariadb-server'],
    [/^(redis|valkey)(-server|\.sh)?$/, 'redis-server'],
    ...products.flatMap(({ images, standalone }) =>
      standalone
        ? [[new RegExp(`^(${images}|${standalone.program})$`), standalone.debianPackage] as const]
        : [],
    ),
  ];
  return [...networkTools, ...packages.filter(([name]) => has(name)).map(([, name]) => name)];
}
