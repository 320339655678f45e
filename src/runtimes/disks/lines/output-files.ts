/**
 * A FUSE file system with two files, `stdout.log` and `stderr.log`, that appends each write to the
 * real log of that name. A pipe would buffer, but here a write returns only when dsp replies, so a
 * thread can be stopped at a line.
 *
 * It is not part of the node's disk: faults of that disk, and its remounts, never touch a log.
 * The layouts are those of `linux/fuse.h`.
 */
import { appendFileSync, constants, openSync } from 'node:fs';
import { join } from 'node:path';
import { logFiles } from '../../../store/log-times.ts';
import { nextRequest, writeReply } from '../served/fuse/device.ts';
import {
  decodeRequest,
  type ErrorName,
  type FuseRequest,
  type OperationName,
  stringsAt,
  writeUint64,
} from '../served/fuse/protocol.ts';

export interface OutputWrite {
  readonly file: string;
  /** Already in the log. Only valid during the call. */
  readonly bytes: Buffer;
  readonly pid: number;
  /** Lets the write return. */
  readonly release: () => void;
}

const rootInode = 1;
const firstFileInode = 2;
const writeBytesMax = 128 * 1024;
const validSeconds = 1_000_000;

/** Resolves when the file system has been unmounted. */
export async function serveOutputFiles(
  device: number,
  logFolder: string,
  onWrite: (write: OutputWrite) => void,
): Promise<void> {
  const logs = logFiles.map((file) => openSync(join(logFolder, file), 'a'));
  const buffer = Buffer.allocUnsafeSlow(writeBytesMax + 4096);
  const write = (request: FuseRequest): void => {
    const index = request.inode - firstFileInode;
    const bytes = request.body.subarray(40);
    try {
      appendFileSync(logs[index]!, bytes);
    } catch (error) {
      // The host's disk is full, for example. The node sees that as it would with a plain file.
      return reply(device, request, (error as { code: ErrorName }).code);
    }
    const written = Buffer.alloc(8);
    written.writeUInt32LE(bytes.length);
    const release = (): void => reply(device, request, written);
    onWrite({ file: logFiles[index]!, bytes, pid: request.pid, release });
  };
  for (;;) {
    const length = await nextRequest(device, buffer);
    if (length === 'unmounted') return;
    if (length === 0) continue;
    const request = decodeRequest(buffer);
    const { operation } = request;
    if (operation === 'write') write(request);
    // The kernel discards a reply that it does not expect, such as one to `forget`.
    else reply(device, request, (operation && replies[operation]?.(request)) ?? 'ENOSYS');
  }
}

function reply(device: number, { id }: FuseRequest, result: Buffer | ErrorName): void {
  if (typeof result === 'string') writeReply(device, id, new Uint8Array(), result);
  else writeReply(device, id, result);
}

/** `FOPEN_*`: no cache, and neither a position nor a lock with which one writer blocks others. */
const directIo = 1 << 0;
const stream = 1 << 4;
const parallelWrites = 1 << 6;

const replies: Partial<Record<OperationName, (request: FuseRequest) => Buffer | ErrorName>> = {
  init() {
    const body = Buffer.alloc(64);
    body.writeUInt32LE(7, 0); // major
    body.writeUInt32LE(31, 4); // minor
    body.writeUInt32LE(writeBytesMax, 20);
    return body;
  },
  lookup({ body }) {
    const index = logFiles.indexOf(stringsAt(body, 0)[0]!);
    if (index === -1) return 'ENOENT';
    const entry = Buffer.alloc(40);
    writeUint64(entry, firstFileInode + index, 0);
    writeUint64(entry, validSeconds, 16);
    return Buffer.concat([entry, attributesOf(firstFileInode + index)]);
  },
  getattr: currentAttributes,
  // `echo > /dev/stderr` truncates, which a log must survive.
  setattr: currentAttributes,
  open() {
    const body = Buffer.alloc(16);
    body.writeUInt32LE(directIo | stream | parallelWrites, 8);
    return body;
  },
  read: () => Buffer.alloc(0),
  readdir: () => Buffer.alloc(0),
  statfs: () => Buffer.alloc(80),
};

function currentAttributes({ inode }: FuseRequest): Buffer {
  const validity = Buffer.alloc(16);
  writeUint64(validity, validSeconds, 0);
  return Buffer.concat([validity, attributesOf(inode)]);
}

function attributesOf(inode: number): Buffer {
  const attributes = Buffer.alloc(88);
  writeUint64(attributes, inode, 0);
  // Each write starts at 0, and the kernel locks the file for one that would extend it.
  writeUint64(attributes, writeBytesMax, 8);
  const mode = inode === rootInode ? constants.S_IFDIR | 0o555 : constants.S_IFREG | 0o666;
  attributes.writeUInt32LE(mode, 60);
  attributes.writeUInt32LE(1, 64); // nlink
  return attributes;
}
