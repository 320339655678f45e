/** Takes the history out of a zip archive, in memory and with its checksum verified. */
import { createRequire } from 'node:module';
import type AdmZip from 'adm-zip';
import { isNestedTooDeeply } from '../../core/data/zip-paths.ts';
import { dataError } from '../../core/errors.ts';
import { historyAmong } from './folders.ts';

export const zipBytesMax = 2 ** 30;

/** Throws a `data` error unless the archive has one history of at most `zipBytesMax`. */
export function unzip(packed: Buffer, source: string): Buffer {
  const hint = 'unpack it, and check the unpacked file';
  if (isNestedTooDeeply(packed))
    throw dataError(`${source}: its folders are nested too deeply`, hint);
  // Loaded here, because it would slow down the start of every check.
  const Zip = createRequire(import.meta.url)('adm-zip') as typeof AdmZip;
  const files = new Map(
    new Zip(packed)
      .getEntries()
      .filter(({ isDirectory, entryName }) => !isDirectory && !entryName.startsWith('__MACOSX/'))
      .map((entry) => [entry.entryName.replaceAll('\\', '/'), entry]),
  );
  const bytesOf = (names: readonly string[]): Buffer => {
    const entries = names.map((name) => files.get(name)!);
    if (entries.reduce((sum, { header }) => sum + header.size, 0) > zipBytesMax)
      throw dataError(`${source}: unpacks to more than 1 GiB`, hint);
    const parts = entries.map((entry) => entry.getData());
    return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
  };
  const headOf = (name: string): Buffer => bytesOf([name]);
  return bytesOf(historyAmong([...files.keys()], source, headOf));
}
