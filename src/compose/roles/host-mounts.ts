/**
 * Computes the mounts of a service that runs as a process, without its container. As in Compose,
 * the files that the image would hold are private to each node, and a bind mount or named volume is
 * shared by all nodes that mount it.
 *
 * A program may reach `./data:/app/data` as `/app/data` or, from the build context, as `data`, so
 * one mount has several paths.
 */
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, posix } from 'node:path';
import { homeFolder } from '../../core/host/home.ts';
import type { Stage } from '../project/dockerfile.ts';
import { type Mount, volumeOf } from '../project/mounts.ts';
import type { Service } from '../project/service.ts';
import { unique } from '../project/values.ts';
import { isWithin } from '../../core/host/paths.ts';
import type { HostMount } from '../../core/seams/role.ts';
import type { ImageLayout } from './image-layout.ts';
import { looksLikeData, reachesHost, type Storage } from './storage.ts';

/** `project` is the folder of the Compose file. Of two mounts at one path, the later one wins. */
export function hostMountsOf(
  service: Service,
  stage: Stage | undefined,
  layout: ImageLayout | undefined,
  { dataFolder, shared }: Storage,
  project: string,
): readonly HostMount[] {
  const context = service.build?.context ?? project;
  const pathsOf = (target: string): string[] => [
    ...(layout?.aliasesOf(target) ?? []),
    ...(isNeededOnHost(target, context) ? [] : [target]),
  ];
  const toHostMounts = (composeMount: Mount): HostMount[] => {
    const { type, source, target, readOnly } = composeMount;
    const isBind = type === 'bind';
    const paths = unique([...(isBind ? [source] : []), ...pathsOf(target)]);
    const mount = { paths, source: volumeOf(composeMount) || target, isShared: source !== '' };
    const sharing = shared.get(composeMount);
    if (sharing) {
      if (sharing.seed === undefined) return [{ ...mount, content: 'empty' }];
      if (layout && isWithin(layout.home.target, target)) paths.push(sharing.seed);
      return [{ ...mount, content: 'copy', source: sharing.seed }];
    }
    if (isBind && (reachesHost(source, project) || (readOnly && !isWithin(source, project))))
      return [];
    // Docker fills a new volume from the image, which is how `/app/node_modules` gets its content.
    const seeds = isBind ? [source] : looksLikeData(target) ? [] : paths.slice(0, 1);
    const seed = seeds.find((path) => existsSync(path) && !reachesHost(path, project));
    if (target === dataFolder && (isBind ? !isWithin(context, source) : seed === undefined))
      return [{ ...mount, content: 'disk', isShared: false }];
    if (seed !== undefined) return [{ ...mount, content: 'copy', source: seed }];
    // An empty folder instead of a missing `.env` would only make the program fail.
    const isUseless = isBind ? readOnly || posix.basename(target).includes('.') : type === 'tmpfs';
    return isUseless ? [] : [{ ...mount, content: 'empty' }];
  };
  const declared = (stage?.volumes ?? [])
    .filter((target) => !service.mounts.some((mount) => mount.target === target))
    .map((target): Mount => ({ type: 'volume', source: '', target, readOnly: false }));
  const moved = (layout?.moved ?? []).map(({ source, target }) => {
    // This host's files stay visible, and a new mount point in a large folder is slow.
    const isHostPath =
      existsSync(target) || /^(\/usr(\/local)?)?\/(s?bin|lib(64)?|tmp)\//.test(target);
    const { target: home } = layout!.home;
    const isSkipped = isHostPath && (home === '/' || !isWithin(target, home));
    return privateCopy(source, isSkipped ? [] : pathsOf(target));
  });
  return [
    privateCopy(project, [project]),
    privateCopy(context, [context]),
    ...(layout ? [privateCopy(layout.home.source, pathsOf(layout.home.target))] : []),
    ...moved,
    ...[...declared, ...service.mounts].flatMap(toHostMounts),
  ];
}

const privateCopy = (source: string, paths: readonly string[]): HostMount => ({
  content: 'copy',
  source,
  paths,
  isShared: false,
});

/**
 * Whether a mount there, as at `/tmp` or `/usr/local`, would hide host files that the program
 * needs.
 */
const isNeededOnHost = (target: string, context: string): boolean =>
  !target.startsWith('/') ||
  /^\/((proc|sys|dev)(\/|$)|(var|(var\/)?run|(usr\/)?lib(64)?)$)/.test(target) ||
  [context, tmpdir(), homeFolder(), process.execPath, '/etc/hosts']
    .concat(process.env['PATH']?.split(delimiter) ?? [])
    .some((path) => isWithin(path, target));
