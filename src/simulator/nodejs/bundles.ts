/**
 * Bundles that this process has made, for callers with thousands of runs. One whose files have
 * changed is made again.
 */
import { statSync } from 'node:fs';
import { type Bundle, bundleOf } from './bundle.ts';
import type { Entry } from './program-entry.ts';

interface Made {
  readonly bundle: Promise<Bundle>;
  /** The times at which its files were last changed, known once it is made. */
  stamps: ReadonlyMap<string, number>;
}

const made = new Map<string, Made>();

export function bundleFor(entry: Entry): Promise<Bundle> {
  const key = JSON.stringify(entry);
  const present = made.get(key);
  if (present !== undefined && [...present.stamps].every(([path, at]) => changedAt(path) === at))
    return present.bundle;
  const fresh: Made = { bundle: bundleOf(entry), stamps: new Map() };
  made.set(key, fresh);
  fresh.bundle.then(
    ({ files }) => (fresh.stamps = new Map(files.map((path) => [path, changedAt(path)]))),
    () => made.delete(key),
  );
  return fresh.bundle;
}

const changedAt = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
