/**
 * Gives random access to the bytes of a HAR file, and to the attachments that Playwright stores
 * beside it. A plain file stays on disk. A compressed one is unpacked in memory.
 */
import { readFileSync, statSync } from 'node:fs';
import { type FileHandle, open, stat } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, posix, resolve } from 'node:path';
import { unzipSync } from 'node:zlib';
import type AdmZip from 'adm-zip';
import { isNestedTooDeeply } from '../../../core/data/zip-paths.ts';
import { DspError, messageOf, usageError } from '../../../core/errors.ts';
import { isWithin, realPath } from '../../../core/host/paths.ts';

export interface Attachment {
  readonly size: number;
  read(): Buffer;
}

export interface HarSource extends AsyncDisposable {
  /** Changes when the file is written or replaced. */
  readonly version: string;
  /** Shorter than `length` only at the end. The caller may change the bytes. */
  read(offset: number, length: number): Promise<Buffer>;
  /** Undefined if there is no such file in the HAR file's folder or archive. */
  attachment(name: string): Attachment | undefined;
}

const packedMegabytesMax = 256;
const packedBytesMax = packedMegabytesMax * 2 ** 20;
const unpackHint = 'unpack it, and name the .har file';

export async function openHarSource(path: string): Promise<HarSource> {
  await using resources = new AsyncDisposableStack();
  const file = resources.use(await openRegularFile(path));
  const { size, ino, mtimeMs } = await file.stat();
  const version = `${ino} ${size} ${mtimeMs}`;
  const read = async (offset: number, length: number): Promise<Buffer> => {
    const bytes = Buffer.allocUnsafeSlow(Math.max(0, Math.min(length, size - offset)));
    const { bytesRead } = await file.read(bytes, 0, bytes.length, offset);
    return bytes.subarray(0, bytesRead);
  };
  const attachment = (name: string) => attachmentIn(realPath(dirname(resolve(path))), name);
  const magic = (await read(0, 2)).toString('hex');
  const isZip = magic === '504b';
  // gzip, or the zlib stream of mitmproxy's .zhar.
  if (!isZip && !/^(1f8b|78(01|9c|da))$/.test(magic)) {
    const owned = resources.move();
    return { version, read, attachment, [Symbol.asyncDispose]: () => owned.disposeAsync() };
  }
  if (size > packedBytesMax) throw tooLarge(path);
  const packed = await read(0, size);
  const content = unpacking(path, () =>
    isZip
      ? unzipHar(path, packed)
      : { bytes: unzipSync(packed, { maxOutputLength: packedBytesMax }), attachment },
  );
  return {
    version,
    read: (offset, length) =>
      Promise.resolve(Buffer.from(content.bytes.subarray(offset, offset + length))),
    attachment: content.attachment,
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

async function openRegularFile(path: string): Promise<FileHandle> {
  try {
    const found = await stat(path);
    if (found.isFile()) return await open(path);
    throw usageError(
      found.isDirectory()
        ? `${path} is a folder, not a HAR file`
        : `${path} is a pipe or a device, and dsp must read a HAR file several times`,
    );
  } catch (cause) {
    if (cause instanceof DspError) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT')
      throw usageError(`${path} does not exist`, 'dsp record writes a HAR file');
    throw usageError(`${path} cannot be read: ${messageOf(cause)}`, undefined, cause);
  }
}

/** A HAR file is data, so it may not name files outside its folder, not even through a link. */
function attachmentIn(folder: string, name: string): Attachment | undefined {
  try {
    const path = realPath(resolve(folder, name.replaceAll('\\', '/')));
    const found = statSync(path);
    if (!isWithin(path, folder) || !found.isFile()) return undefined;
    return { size: found.size, read: () => readFileSync(path) };
  } catch {
    return undefined;
  }
}

function unzipHar(path: string, packed: Buffer): { bytes: Buffer } & Pick<HarSource, 'attachment'> {
  if (isNestedTooDeeply(packed))
    throw usageError(`the folders in ${path} are nested too deeply`, unpackHint);
  // Loaded here, because few recordings need it.
  const Zip = createRequire(import.meta.url)('adm-zip') as typeof AdmZip;
  const files = new Map(
    new Zip(packed)
      .getEntries()
      .filter(({ isDirectory, entryName }) => !isDirectory && !entryName.startsWith('__MACOSX/'))
      .map((entry) => [entry.entryName, entry]),
  );
  const names = [...files.keys()].filter((name) => /\.har$/i.test(name));
  if (names.length !== 1)
    throw usageError(
      `${path} is a zip archive with ${names.length || 'no'} .har files, and dsp needs one`,
      files.has('trace.network')
        ? 'it is a Playwright trace; the option recordHar saves a HAR file'
        : undefined,
    );
  const har = files.get(names[0]!)!;
  if (har.header.size > packedBytesMax) throw tooLarge(path);
  return {
    bytes: har.getData(),
    attachment(name) {
      const entry = files.get(posix.join(posix.dirname(har.entryName), name));
      return (
        entry && { size: entry.header.size, read: () => unpacking(path, () => entry.getData()) }
      );
    },
  };
}

function unpacking<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    if (cause instanceof DspError) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(path);
    throw usageError(`${path} is a compressed file that is cut off or damaged`, undefined, cause);
  }
}

const tooLarge = (path: string): DspError =>
  usageError(
    `${path} holds more than ${packedMegabytesMax} MB, the limit for a compressed HAR file`,
    unpackHint,
  );
