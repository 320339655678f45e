/**
 * Says where the unredacted logs of a run in progress are. They lie outside its folder, so that
 * a run which is killed, or whose disk is full, leaves no secret there (ADR 29).
 */
import { mkdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isWithin } from '../core/host/paths.ts';

/** The latest first, since it may lie within an earlier one. */
let diversions: readonly { readonly folder: string; readonly raw: string }[] = [];

/** `raw` has the layout of `runFolder`, but only its logs. */
export function divertLogs(runFolder: string, raw: string): Disposable {
  const added = { folder: resolve(runFolder), raw };
  diversions = [added, ...diversions];
  return {
    [Symbol.dispose]: () => void (diversions = diversions.filter((each) => each !== added)),
  };
}

/** The actual place of a log or its folder, which belongs at `path` of a run's folder. */
export function rawPathOf(path: string): string {
  for (const { folder, raw } of diversions)
    if (isWithin(resolve(path), folder)) return join(raw, relative(folder, path));
  return path;
}

/** Like `rawPathOf`, and creates the log's folder. */
export function writableLog(path: string): string {
  const raw = rawPathOf(path);
  if (raw !== path) mkdirSync(dirname(raw), { recursive: true });
  return raw;
}
