/**
 * A per-user cache of templates: initialised data folders of databases, which nodes copy.
 *
 * A template is built under a private name and renamed when it is complete, so a run never sees
 * half of one. Concurrent runs may each build the same template; the first rename wins.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { homeFolder } from './home.ts';
import { environmentError } from '../errors.ts';
import { scratchFolder } from './scratch-folder.ts';

/**
 * The path of the template for `inputs`, which is JSON of everything that affects its content.
 * `build` must create the folder that it is given.
 */
export async function cachedTemplate(
  server: string,
  inputs: unknown,
  build: (dataFolder: string) => Promise<void>,
  cache: string = cacheFolder(),
): Promise<string> {
  const key = createHash('sha256').update(JSON.stringify([formatVersion, inputs]));
  const template = join(cache, `${server}-${key.digest('hex').slice(0, 24)}`);
  if (!fs.existsSync(template)) {
    using building = scratchFolder(cache);
    const built = join(building.path, 'data');
    await build(built);
    try {
      fs.renameSync(built, template);
    } catch (error) {
      if (!fs.existsSync(template)) throw error;
    }
  }
  // Changing the mode sets the folder's ctime, which records the last use.
  fs.chmodSync(template, 0o700);
  evict(cache, fs.statSync(template).ctimeMs);
  return template;
}

/** Increase it when the same inputs give another template. */
const formatVersion = 1;

const templatesKept = 8;
/** A run needs its template again whenever a node's disk is emptied. */
const inUseMs = 6 * 3_600_000;

/** Removes old templates, because every edit of a schema adds one of 40 MB or more. */
export function evict(cache: string, nowMs: number): void {
  const entries = fs.readdirSync(cache).map((name) => {
    const path = join(cache, name);
    return { path, usedMs: fs.statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? nowMs };
  });
  const old = entries
    .toSorted((a, b) => b.usedMs - a.usedMs)
    .filter(({ usedMs }, index) => index >= templatesKept && nowMs - usedMs > inUseMs);
  for (const { path } of old) {
    // Renamed first, so that an interrupted removal leaves no partial template under its key.
    const doomed = join(cache, `removing-${process.pid}`);
    try {
      fs.rmSync(doomed, { recursive: true, force: true });
      fs.renameSync(path, doomed);
      fs.rmSync(doomed, { recursive: true, force: true });
    } catch {
      // Another run is removing it.
    }
  }
}

/** The temporary directory is the fallback for a user without a home, and for `sudo -E`. */
function cacheFolder(): string {
  const base = process.env['XDG_CACHE_HOME'] || join(homeFolder(), '.cache');
  const preferred = join(base, 'dsp', 'templates');
  if (isBelowOwnFolder(preferred) && makePrivate(preferred)) return preferred;
  const fallback = join(tmpdir(), `dsp-templates-${process.getuid?.()}`);
  if (makePrivate(fallback)) return fallback;
  throw environmentError(
    `cannot create a private cache folder at ${preferred} or ${fallback}`,
    'set XDG_CACHE_HOME to a folder that you own',
  );
}

const isBelowOwnFolder = (path: string): boolean =>
  fs.existsSync(path)
    ? fs.statSync(path).uid === process.getuid?.()
    : isBelowOwnFolder(dirname(path));

/** A template can make a server run any code, so no other user may have access. */
function makePrivate(folder: string): boolean {
  try {
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    const found = fs.lstatSync(folder);
    return found.isDirectory() && found.uid === process.getuid?.() && (found.mode & 0o77) === 0;
  } catch {
    return false;
  }
}
