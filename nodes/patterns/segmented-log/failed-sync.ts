/**
 * Recovery after a failed sync. Linux keeps the pages that it could not write in its cache, and
 * marks them clean, so exiting is not enough:
 *   the sync of entry 7 fails and the node exits; its next process reads entry 7 from the cache,
 *   syncs without an error and acknowledges it; the power fails, and entry 7 is zeros.
 * So a failed sync leaves a marker file, and the next process writes the segment again. The marker
 * needs no sync: whatever loses it also empties the cache.
 */
import { type Files, replaceFile } from '../../sdk/files.ts';

const markerName = 'sync-failed';

export async function syncSegment(files: Files, name: string): Promise<void> {
  try {
    await files.syncFile(name);
  } catch (error) {
    await files.append(markerName, new Uint8Array());
    throw error;
  }
}

export const hasFailedSync = (names: readonly string[]): boolean => names.includes(markerName);

/** Replaces the segment by a durable copy that ends in `mark`. */
export async function rewriteSegment(files: Files, name: string, mark: Uint8Array): Promise<void> {
  await replaceFile(files, name, Buffer.concat([(await files.read(name))!, mark]));
}

export const forgetFailedSync = (files: Files): Promise<void> => files.remove(markerName);
