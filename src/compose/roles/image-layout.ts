/**
 * Where the files of a service's image are on this host. The program runs in the folder that best
 * matches its `WORKDIR`, so that it finds the installed packages. What `COPY` renames or brings
 * from elsewhere is mounted there.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { copiedFiles, foldersFor, type Placed, sourceIn } from '../project/copied-files.ts';
import type { Stage } from '../project/dockerfile.ts';
import type { Service } from '../project/service.ts';
import { unique } from '../project/values.ts';
import { isFolder, isWithin } from '../../core/host/paths.ts';
import { commandOf } from './shell.ts';
import { looksLikeData, reachesHost } from './storage.ts';

export interface ImageLayout {
  /** The working folder. */
  readonly home: Placed;
  /** What `home` does not already have in the right place. */
  readonly moved: readonly Placed[];
  readonly ignored: readonly string[];
  /** The path on this host, which need not exist, for a path of the image. */
  readonly sourceOf: (path: string) => string | undefined;
  /** The same for a file or folder that only a mount puts at this path. */
  readonly originalOf: (path: string) => string | undefined;
  /** The paths of this host at which relative references to a path of the image arrive. */
  readonly aliasesOf: (path: string) => readonly string[];
}

/** Each one is a mount at every start of a node. */
const movedMax = 100;

/** Without `followsCopies`, the build context stands for the `WORKDIR`. */
export function imageLayoutOf(service: Service, stage: Stage, followsCopies: boolean): ImageLayout {
  const { context } = service.build!;
  const placed = followsCopies ? copiedFiles(stage, context) : [];
  const home = followsCopies
    ? homeOf(service, stage, placed)
    : { source: context, target: stage.workingFolder };
  const visible = movedFrom(home, placed).filter(
    ({ target }) => !service.mounts.some((mount) => isWithin(target, mount.target)),
  );
  // After `COPY .env.production .env`, a program would use databases that dsp has not checked.
  const moved = visible
    .filter(({ target }) => !basename(target).startsWith('.env'))
    .slice(0, movedMax);
  const left = visible.filter((each) => !moved.includes(each)).map(({ target }) => target);
  const binds = service.mounts.filter(
    ({ type, source }) => followsCopies && type === 'bind' && !reachesHost(source, context),
  );
  return {
    home,
    moved,
    ignored: left
      .slice(0, 1)
      .map((path) => `COPY to ${path}${left.length > 1 ? ` and ${left.length - 1} more` : ''}`),
    sourceOf: (path) => lookUp([home, ...moved], path),
    originalOf(path) {
      const source = lookUp([...moved, ...binds], path);
      return source && source !== lookUp([home], path) && existsSync(source) ? source : undefined;
    },
    aliasesOf(path) {
      if (isWithin(home.target, path)) return [];
      const beside = join(home.source, relative(home.target, path));
      const isFree = followsCopies && isWithin(beside, context) && !existsSync(beside);
      const inOuter = lookUp([home, ...moved.filter(({ target }) => target !== path)], path);
      return unique([inOuter ?? [], isFree || isWithin(path, home.target) ? beside : []].flat());
    },
  };
}

function homeOf(service: Service, stage: Stage, placed: readonly Placed[]): Placed {
  const { context } = service.build!;
  const { workingFolder: cwd = stage.workingFolder } = service;
  const isBelow = stage.workingFolder !== '/' && isWithin(cwd, stage.workingFolder);
  const target = isBelow || !cwd.startsWith('/') ? stage.workingFolder : cwd;
  const mounted = service.mounts
    .filter((mount) => mount.type === 'bind' && !looksLikeData(mount.target))
    .flatMap((mount) => sourceIn(mount, target))
    .findLast((path) => isFolder(path) && !reachesHost(path, context));
  const folders = foldersFor(target, placed).filter((path) => isWithin(path, context));
  const words = commandOf(service, stage)
    .join(' ')
    .replace(/\b(npm|yarn|pnpm) /, 'package.json ')
    .split(/\s+/);
  const hasFile = (folder: string, word: string): boolean =>
    /\w\.\w/.test(word) && existsSync(join(folder, word));
  // From the last word on, because the first is often an entrypoint script from another folder.
  const [withProgram] = words
    .toReversed()
    .flatMap((word) => folders.filter((each) => hasFile(each, word)));
  return { source: mounted ?? withProgram ?? folders[0] ?? context, target };
}

/** As in Docker, a folder is merged into one that exists, and a later file replaces an earlier. */
function movedFrom(home: Placed, placed: readonly Placed[]): readonly Placed[] {
  let moved: readonly Placed[] = [];
  const place = (next: Placed): void => {
    const { source, target } = next;
    const isReplaced = (each: Placed): boolean =>
      !isFolder(each.source) && sourceIn(next, each.target).some((path) => existsSync(path));
    moved = moved.filter((each) => !isReplaced(each));
    const current = lookUp([home, ...moved], target);
    if (current === source || moved.length > 2 * movedMax) return;
    if (!isFolder(current ?? target)) moved = [...moved, next];
    else if (!isFolder(source)) place({ source, target: join(target, basename(source)) });
    else if (!/^(node_modules|\.?venv|\.git)$/.test(basename(target)))
      for (const entry of readdirSync(source, { withFileTypes: true }))
        if (entry.isFile() || entry.isDirectory())
          place({ source: join(source, entry.name), target: join(target, entry.name) });
  };
  for (const each of placed) place(each);
  return moved;
}

const lookUp = (placed: readonly Placed[], path: string): string | undefined =>
  placed
    .toSorted((a, b) => a.target.length - b.target.length)
    .flatMap((each) => sourceIn(each, path))
    .at(-1);
