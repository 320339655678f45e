/**
 * Packs and unpacks the data files of a run as a gzipped tar archive, with the same size limits.
 */
import { createReadStream, createWriteStream, mkdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Transform } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { dataFilesIn, isDataFile } from '../foreign-run.ts';
import { dataError } from '../../core/errors.ts';
import { shown } from '../../core/text/shown.ts';

/** `packedMegabytes` limits the compressed archive, and `megabytes` the uncompressed one. */
export const archiveLimits = { packedMegabytes: 32, megabytes: 512, files: 2000 };

/** Rejects with a data error that names the limit which the folder exceeds. */
export async function packFolder(folder: string, limits = archiveLimits): Promise<Buffer> {
  const names = dataFilesIn(folder);
  if (names.length > limits.files) throw tooMany(limits.files);
  const tar = pack();
  const fill = async (): Promise<void> => {
    for (const name of names) {
      const path = join(folder, name);
      await pipeline(createReadStream(path), tar.entry({ name, size: statSync(path).size }));
    }
    tar.finalize();
  };
  fill().catch((error: Error) => tar.destroy(error));
  const packed = sizeLimit(limits.packedMegabytes, ' when compressed');
  return await pipeline(tar, sizeLimit(limits.megabytes, ''), createGzip(), packed, buffer);
}

/** Rejects for a damaged archive, and for an entry that is not a data file inside the folder. */
export async function unpackFolder(
  archive: Buffer,
  folder: string,
  limits = archiveLimits,
): Promise<void> {
  const tar = extract();
  const write = async (): Promise<void> => {
    let files = 0;
    for await (const entry of tar) {
      const { name, type } = entry.header;
      if (type !== 'file' || !isDataFile(name))
        throw dataError(`${shown(name)} is not a data file of a run`);
      files += 1;
      if (files > limits.files) throw tooMany(limits.files);
      const path = join(folder, name);
      mkdirSync(dirname(path), { recursive: true });
      await pipeline(entry, createWriteStream(path, { flags: 'wx' }));
    }
  };
  const read = pipeline([archive], createGunzip(), sizeLimit(limits.megabytes, ''), tar);
  for (const each of await Promise.allSettled([write(), read]))
    if (each.status === 'rejected') throw each.reason;
}

const tooMany = (files: number): Error => dataError(`it has more than ${files} files`);

/** A stream that passes its data on, and fails beyond the limit. `suffix` ends the message. */
function sizeLimit(megabytes: number, suffix: string): Transform {
  let bytes = 0;
  return new Transform({
    transform(chunk: Buffer, _, done) {
      bytes += chunk.length;
      if (bytes <= megabytes * 2 ** 20) done(null, chunk);
      else done(dataError(`it has more than ${megabytes} MB${suffix}`));
    },
  });
}
