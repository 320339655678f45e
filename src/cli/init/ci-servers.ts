/** The servers that a CI job must install. The configuration is read as text, and is not run. */
import { imageName, readyMadeFor } from '../../config/compose/images.ts';
import { unique } from '../../config/compose/values.ts';
import { DspError } from '../../core/errors.ts';
import { readWithSamples } from './compose-files.ts';
import type { CiService } from './workflow-text.ts';

export const usesDocker = (config: string): boolean =>
  /\bruntime:\s*['"]docker['"]/.test(withoutComments(config));

const withoutComments = (text: string): string => text.replaceAll(/(^|\s)\/\/.*/g, '');

/** Packages of Ubuntu 24.04 for GitHub, and of Debian 13 for GitLab, which has no MySQL. */
export function serverPackages(config: string, folder: string, service: CiService): string[] {
  if (usesDocker(config)) return [];
  const code = withoutComments(config);
  const isUbuntu = service === 'github';
  const postgres = `postgresql-${isUbuntu ? 16 : 17}`;
  const used = [
    ...(code.match(/\b(postgres|mysql|redis)(?=\()|(?<=\bimage: ['"])[^'"]+/g) ?? []),
    ...(code.match(/(?<=['"])(\w+-server|etcd|mysqld|mariadbd|valkey\.sh)(?=['"])/g) ?? []),
    ...composeImages(code, folder).flatMap((image) => [readyMadeFor(image) ?? '', image]),
  ].map(imageName);
  const has = (pattern: RegExp): boolean => used.some((name) => pattern.test(name));
  const packages: readonly (readonly [RegExp, string])[] = [
    [/^postgres$/, 'postgresql'],
    [/^pgvector$/, `${postgres}-pgvector`],
    [/^postgis$/, `${postgres}-postgis-3`],
    [/^(mysql|mariadb)d?$/, isUbuntu && !has(/^mariadb/) ? 'mysql-server' : 'mariadb-server'],
    [/^(redis|valkey)(-server|\.sh)?$/, 'redis-server'],
    [/^nats(-server)?$/, 'nats-server'],
    [/^etcd$/, 'etcd-server'],
  ];
  // The first two give servers separate networks.
  return [
    'iproute2',
    'nftables',
    ...packages.filter(([name]) => has(name)).map(([, name]) => name),
  ];
}

function composeImages(code: string, folder: string): string[] {
  const strings = (field: string): string[] => {
    const value =
      new RegExp(`\\b(?:${field}):\\s*(\\[[^\\]]*|['"][^,}\\n]*)`).exec(code)?.[1] ?? '';
    return Array.from(value.matchAll(/['"]([^'"]+)['"]/g), ([, text]) => text!);
  };
  const files = strings('compose|files');
  try {
    const [profiles, exclude] = [strings('profiles'), strings('exclude')];
    const source = {
      files: files.length === 1 ? files[0]! : files,
      exclude,
      ...(profiles.length > 0 && { profiles }),
    };
    return unique(
      readWithSamples(source, folder).project.services.flatMap(({ image }) => image ?? []),
    );
  } catch (thrown) {
    if (thrown instanceof DspError) return [];
    throw thrown;
  }
}
