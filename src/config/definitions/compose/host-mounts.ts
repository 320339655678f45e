/**
 * The files of a service that runs without its container. As in Compose, what the image would hold
 * is private to each node, and a bind mount or named volume is common to all that mount it.
 *
 * A program may reach `./data:/app/data` as `/app/data` or, from the build context, as `data`, so
 * one mount has several paths.
 */
import { existsSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join, posix } from 'node:path';
import type { Stage } from '../../compose/dockerfile.ts';
import type { Mount } from '../../compose/mounts.ts';
import { settingsOf, type Service } from '../../compose/service.ts';
import { unique } from '../../compose/values.ts';
import { isWithin } from '../../../core/host/paths.ts';
import type { HostMount } from '../../../core/seams/role.ts';
import { absolutePath } from './on-host.ts';
import { looksLikeData, reachesHost, type Storage } from './storage.ts';

/** `project` is the folder of the Compose file. Of two mounts at one path, the later one counts. */
export function hostMountsOf(
  service: Service,
  stage: Stage | undefined,
  { dataFolder }: Storage,
  project: string,
): readonly HostMount[] {
  const context = service.build?.context ?? project;
  const pathsOf = (target: string): string[] => [
    ...(stage && target !== stage.workingFolder && isWithin(target, stage.workingFolder)
      ? [join(context, posix.relative(stage.workingFolder, target))]
      : []),
    ...(isNeededOnHost(target, context) ? [] : [target]),
  ];
  const environment = { ...stage?.environment, ...service.environment };
  const settings = [settingsOf([{ ...service, environment }]), stage?.entrypoint, stage?.command];
  const named = settings.flat().join(' ').match(absolutePath) ?? [];
  const converted = ({ type, source, target, readOnly }: Mount): HostMount[] => {
    const isBind = type === 'bind';
    if (isBind && (reachesHost(source, project) || (readOnly && !isWithin(source, project))))
      return [];
    const paths = unique([...(isBind ? [source] : []), ...pathsOf(target)]);
    const mount = { paths, source: source || target, isShared: source !== '' };
    // Docker fills a new volume from the image, which is how `/app/node_modules` gets its content.
    const seeds = isBind ? [source] : looksLikeData(target) ? [] : paths.slice(0, 1);
    const seed = seeds.find((path) => existsSync(path) && !reachesHost(path, project));
    if (target === dataFolder && (isBind ? !isWithin(context, source) : seed === undefined)) {
      // Such a setting is replaced with the path of the node's disk, so all paths must lead there.
      const isNamed = named.some((path) => isWithin(path, target));
      return [{ ...mount, content: 'disk', isShared: mount.isShared && !isNamed }];
    }
    if (seed !== undefined) return [{ ...mount, content: 'copy', source: seed }];
    // An empty folder in place of a missing `.env` would only make the program fail.
    const isUseless = isBind ? readOnly || posix.basename(target).includes('.') : type === 'tmpfs';
    return isUseless ? [] : [{ ...mount, content: 'empty' }];
  };
  const declared = (stage?.volumes ?? [])
    .filter((target) => !service.mounts.some((mount) => mount.target === target))
    .map((target): Mount => ({ type: 'volume', source: '', target, readOnly: false }));
  const inImage = stage ? pathsOf(stage.workingFolder) : [];
  return [
    { content: 'copy', source: project, paths: [project], isShared: false },
    { content: 'copy', source: context, paths: [context, ...inImage], isShared: false },
    ...[...declared, ...service.mounts].flatMap(converted),
  ];
}

/** A mount at `/tmp` or `/usr/local` would hide what the program needs of this host. */
const isNeededOnHost = (target: string, context: string): boolean =>
  !target.startsWith('/') ||
  /^\/((proc|sys|dev)(\/|$)|(var|(var\/)?run|(usr\/)?lib(64)?)$)/.test(target) ||
  [context, tmpdir(), homedir(), process.execPath, '/etc/hosts']
    .concat(process.env['PATH']?.split(delimiter) ?? [])
    .some((path) => isWithin(path, target));
