/** Packs the data that an observed server has left. */
import { gzipSync } from 'node:zlib';
import { execaSync } from 'execa';

const unpackedBytesMax = 2 ** 30;
const packedBytesMax = 20 * 2 ** 20;

/** A `.tar.gz` of the folder with these entries. Undefined if it is too large. */
export function archiveOf(folder: string, entries: readonly string[]): Uint8Array | undefined {
  const options = '--sparse --owner=0 --group=0 --numeric-owner --no-recursion --null'.split(' ');
  const { failed, stdout } = execaSync('tar', ['-cf', '-', ...options, '-T', '-'], {
    cwd: folder,
    input: ['.', ...entries.map((entry) => `./${entry}`)].join('\0'),
    encoding: 'buffer',
    stripFinalNewline: false,
    reject: false,
    maxBuffer: unpackedBytesMax,
  });
  if (failed) return undefined;
  const packed = gzipSync(stdout);
  return packed.length > packedBytesMax ? undefined : packed;
}
