/** Checks the paths in a zip archive before adm-zip reads it. */

/**
 * Whether the archive's paths would take adm-zip too long to list. It builds the path of every
 * folder above every entry, which takes the square of a name's depth.
 *
 * The names are found by searching for the signature of a central directory entry. Compressed data
 * may contain that signature by chance, but such a "name" has one slash in 256 bytes, and stays far
 * below the limit.
 */
export function isNestedTooDeeply(packed: Buffer): boolean {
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
