/** Takes the history out of a zip archive, in memory and with its checksum verified. */
import { createRequire } from 'node:module';
import type AdmZip from 'adm-zip';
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

/**
 * Whether the archive's paths would take adm-zip too long to list. It builds the path of every
 * folder above every entry, which takes the square of a name's depth.
 *
 * The names are found by searching for the signature of a central directory entry. Compressed data
 * may contain that signature by chance, but such a "name" has one slash in 256 bytes, and stays far
 * below the limit.
 */
function isNestedTooDeeply(packed: Buffer): boolean {
  let steps = 0;
  let at = packed.indexOf(entrySignature);
  while (at >= 0 && at + nameOffset <= packed.length && steps <= stepsMax) {
    const from = at + nameOffset;
    const name = packed.subarray(from, from + packed.readUInt16LE(at + nameLengthOffset));
    const depth = name.reduce((count, code) => count + Number(code === slash), 0);
    // The length counts a little too, which bounds the time of this loop.
    steps += depth * depth + name.length / 100;
    at = packed.indexOf(entrySignature, at + entrySignature.length);
  }
  return steps > stepsMax;
}

const entrySignature = Buffer.from('PK\x01\x02', 'latin1');
const nameLengthOffset = 28;
const nameOffset = 46;
const slash = 47;
/** One name 3,000 folders deep, or 100,000 that are ten deep. */
const stepsMax = 10_000_000;
