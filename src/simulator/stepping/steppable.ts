/**
 * Checks that a database's executable can run step by step in the simulator. That needs a preloaded
 * library, and so glibc's dynamic linker.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { basename } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { processRuntimeHint } from './build.ts';

/** The ELF header and the program headers are at the start of the file. */
const headBytes = 4096;
/** The size of one program header in a 64-bit ELF file. */
const headerBytes = 56;
/** `PT_INTERP`: the type of the program header that names the dynamic linker. */
const interpreterType = 3;

export function refuseUnsteppable(program: string): void {
  const reason = whyUnsteppable(program);
  if (reason !== undefined)
    throw environmentError(
      `--runtime sim cannot step ${program}, because ${reason}`,
      `install Debian's or conda-forge's build; or ${processRuntimeHint}`,
    );
}

/** Why the program cannot take a preloaded glibc library, or undefined if it can. */
export function whyUnsteppable(program: string): string | undefined {
  const head = bytesAt(program, 0, headBytes);
  if (head.toString('latin1', 0, 2) === '#!') return 'it is a script';
  // The ELF magic number, followed by the codes for 64 bits and little-endian.
  if (head.toString('latin1', 0, 6) !== '\x7fELF\x02\x01')
    return 'it is not a 64-bit Linux program';
  // `e_phoff` and `e_phnum`: where the program headers are, and how many.
  const headersOffset = head.readUInt32LE(32);
  const count = head.readUInt16LE(56);
  const headers = bytesAt(program, headersOffset, Math.min(headerBytes * count, headBytes));
  for (let offset = 0; offset + headerBytes <= headers.length; offset += headerBytes) {
    if (headers.readUInt32LE(offset) !== interpreterType) continue;
    // `p_offset`, at byte 8 of the header, locates the linker's path, which ends with a zero byte.
    const [path] = bytesAt(program, headers.readUInt32LE(offset + 8), headBytes)
      .toString()
      .split('\0');
    return basename(path!).startsWith('ld-musl') ? 'it uses musl instead of glibc' : undefined;
  }
  return 'it is linked statically';
}

/** Reads bytes of a file, padded with zeros past its end. */
function bytesAt(path: string, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  const fd = openSync(path, 'r');
  try {
    readSync(fd, bytes, 0, length, position);
    return bytes;
  } finally {
    closeSync(fd);
  }
}
