/** Answers the kernel's requests on a connection of `/dev/fuse`, in the order of their arrival. */
import { read, writevSync } from 'node:fs';
import { DiskError } from '../../model/disk.ts';
import { allOperations, type Served, withoutReply, writeBytesMax } from './operations.ts';
import {
  decodeRequest,
  encodeReplyHeader,
  type ErrorName,
  OperationError,
  type Request,
} from './protocol.ts';

/** The kernel refuses to write into a smaller buffer. */
const bufferBytes = writeBytesMax + 4096;

/** Nothing can be read before the file system is mounted. */
const mountPollMs = 1;

/** Resolves when the file system has been unmounted. */
export async function answerRequests(device: number, served: Served): Promise<void> {
  const buffer = Buffer.allocUnsafeSlow(bufferBytes);
  for (;;) {
    const length = await nextRequest(device, buffer);
    if (length === 'unmounted') return;
    if (length > 0) answer(device, served, decodeRequest(buffer));
  }
}

/** 0 means that a request was cancelled before it could be read. */
function nextRequest(device: number, buffer: Buffer): Promise<number | 'unmounted'> {
  return new Promise((resolve, reject) => {
    read(device, buffer, 0, buffer.length, null, (error, length) => {
      if (error === null) resolve(length);
      else if (error.code === 'ENODEV' || error.code === 'ECONNABORTED') resolve('unmounted');
      else if (error.code === 'EPERM') setTimeout(resolve, mountPollMs, 0);
      else if (['ENOENT', 'EINTR', 'EAGAIN'].includes(error.code ?? '')) resolve(0);
      else reject(error);
    });
  });
}

function answer(device: number, served: Served, request: Request): void {
  const { operation } = request;
  const reply = (body?: Uint8Array | void, error?: ErrorName): void => {
    if (operation === undefined || !withoutReply.has(operation))
      send(device, request.id, body ?? new Uint8Array(), error);
  };
  const run = operation && allOperations[operation];
  if (run === undefined) return reply(undefined, 'ENOSYS');
  try {
    const result = run(served, request);
    if (result instanceof Promise)
      result.then(reply, (error: unknown) => reply(undefined, errorNameOf(error)));
    else reply(result);
  } catch (error) {
    reply(undefined, errorNameOf(error));
  }
}

function send(device: number, id: bigint, body: Uint8Array, error?: ErrorName): void {
  try {
    writevSync(device, [encodeReplyHeader(id, body.length, error), body]);
  } catch (thrown) {
    // The request was cancelled, or the file system is being unmounted.
    if (
      !['ENOENT', 'ENODEV', 'ECONNABORTED'].includes((thrown as NodeJS.ErrnoException).code ?? '')
    )
      throw thrown;
  }
}

function errorNameOf(error: unknown): ErrorName {
  if (error instanceof OperationError) return error.code;
  if (error instanceof DiskError) return error.code;
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC') return code;
  throw error;
}
