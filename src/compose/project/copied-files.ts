/** Traces the files of an image back to this host, through each `COPY` of its stages. */
import { existsSync, globSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { isFolder, isWithin, realPath } from '../../core/host/paths.ts';
import type { Copy, Stage } from './dockerfile.ts';

/** A file or folder of this host, and its path in the image. */
export interface Placed {
  readonly source: string;
  readonly target: string;
}

/** Where `path` of the image is on this host, if it is a part of `placed`. */
export const sourceIn = ({ source, target }: Placed, path: string): string[] =>
  isWithin(path, target) ? [join(source, relative(target, path))] : [];

/** Stages that copy each other twice would double the list with each stage. */
const placedMax = 1000;

/** In the order of the instructions, without what is missing in the build context. */
export function copiedFiles(last: Stage, context: string): readonly Placed[] {
  const known = new Map<Stage, readonly Placed[]>();
  const filesOf = (stage: Stage): readonly Placed[] => {
    if (!known.has(stage)) known.set(stage, (stage.copies ?? []).flatMap(apply).slice(-placedMax));
    return known.get(stage)!;
  };
  // What `RUN` builds in a stage is expected where the same command puts it on this host.
  const withOutput = (stage: Stage): readonly Placed[] => {
    const [source = context] = foldersFor(stage.workingFolder, filesOf(stage));
    return [{ source, target: stage.workingFolder }, ...filesOf(stage)];
  };
  const apply = ({ from, pattern, target, intoFolder }: Copy): Placed[] => {
    const available = from ? withOutput(from) : [{ source: context, target: '/' }];
    return available.flatMap((each) => {
      if (each.target !== pattern && isWithin(each.target, pattern))
        return [{ source: each.source, target: join(target, relative(pattern, each.target)) }];
      return matches(each, pattern)
        .filter((source) => isWithin(realPath(source), realPath(context)))
        .map((source) => {
          const name = basename(each.target === pattern ? pattern : source);
          return { source, target: intoFolder && !isFolder(source) ? join(target, name) : target };
        });
    });
  };
  return filesOf(last);
}

function matches(placed: Placed, pattern: string): readonly string[] {
  const [path] = sourceIn(placed, pattern);
  if (path === undefined) return [];
  if (existsSync(path)) return [path];
  if (!/[*?[]/.test(pattern) || !isFolder(placed.source)) return [];
  // Docker has no `**` and no braces.
  const glob = relative(placed.target, pattern).replaceAll(/\*+/g, '*').replaceAll(/[{(]/g, '?');
  return globSync(glob, { cwd: placed.source })
    .map((name) => join(placed.source, name))
    .filter((each) => existsSync(each))
    .toSorted();
}

/**
 * The folders of this host that may stand for `folder` of the image, the best first: those that are
 * copied whole, then by their parts, as `api` is for `/app` after `COPY api/src /app/src`.
 */
export function foldersFor(folder: string, placed: readonly Placed[]): readonly string[] {
  const whole = placed.flatMap((each) => sourceIn(each, folder)).filter(isFolder);
  const byParts = placed.flatMap(({ source, target }) => {
    const tail = `/${relative(folder, target)}`;
    return isWithin(target, folder) && source.endsWith(tail) ? [source.slice(0, -tail.length)] : [];
  });
  const votes = [...Map.groupBy(byParts, (path) => path)];
  return [...whole, ...votes.toSorted((a, b) => b[1].length - a[1].length).map(([path]) => path)];
}
