/** Works out what the documents of a product promise for servers with given settings. */
import type { Documented, SourcedPromise } from './product.ts';

export interface ClusterSettings {
  /** Those of all members together. */
  readonly all: string;
  /** Those of each member that serves clients. */
  readonly ofEachServer: readonly string[];
  /** Those of the product's images. */
  readonly tags: readonly string[];
}

const noSettings: ClusterSettings = { all: '', ofEachServer: [], tags: [] };

/** One entry for each promise. */
export function documentedPromises(
  { promises = [] }: Documented,
  settings: ClusterSettings = noSettings,
): SourcedPromise[] {
  const byName = new Map<string, SourcedPromise>();
  for (const entry of promises.filter((each) => applies(each, settings))) {
    const promise = entry.fromSettings?.(settings.all) ?? entry.promise;
    byName.set(Object.keys(promise).join(), { ...entry, promise });
  }
  return [...byName.values()];
}

function applies(
  { when, whenAll, whenTag }: SourcedPromise,
  { all, ofEachServer, tags }: ClusterSettings,
): boolean {
  if (when?.test(all) === false) return false;
  if (whenTag !== undefined && !tags.some((tag) => whenTag.test(tag))) return false;
  if (whenAll === undefined) return true;
  return ofEachServer.length > 0 && ofEachServer.every((settings) => whenAll.test(settings));
}
