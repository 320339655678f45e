/** The FUSE request loop: reads requests from `/dev/fuse` and handles them in order of arrival. */
import type { CrashMoment } from '../../../../core/faults/crash-point.ts';
import { DiskError } from '../../model/disk.ts';
import { isChange } from '../disk-calls.ts';
import { CachedPages } from './cached-pages.ts';
import { nextRequest, writeReply } from './device.ts';
import type { Operation, FuseContext } from './handler.ts';
import { allOperations, withoutReply, writeBytesMax } from './operations.ts';
import {
  decodeRequest,
  type ErrorName,
  isMappedWrite,
  OperationError,
  type FuseRequest,
} from './protocol.ts';

/** Room for the largest write and its headers. The kernel refuses a smaller buffer. */
const bufferBytes = writeBytesMax + 4096;

/** Resolves when the file system has been unmounted. */
export async function serveFuseRequests(device: number, served: FuseContext): Promise<void> {
  const buffer = Buffer.allocUnsafeSlow(bufferBytes);
  const cached = new CachedPages(device, served.volume);
  served.calls.cache = cached;
  for (;;) {
    const length = await nextRequest(device, buffer);
    if (length === 'unmounted') break;
    if (length > 0) handleRequest(device, served, cached, decodeRequest(buffer));
  }
  served.calls.unmounted(cached);
  return cached.idle();
}

/** Runs the request's handler, and sends its result or error to the kernel. */
function handleRequest(
  device: number,
  served: FuseContext,
  cached: CachedPages,
  request: FuseRequest,
): void {
  const { operation } = request;
  const reply = (body?: Uint8Array | void, error?: ErrorName): void => {
    if (error !== undefined) served.synchronousWrites.noteFailure(request);
    if (operation === undefined || !withoutReply.has(operation))
      writeReply(device, request.id, body ?? new Uint8Array(), error);
  };
  const run = operation && allOperations[operation];
  if (run === undefined) return reply(undefined, 'ENOSYS');
  const call = served.observe(request);
  if (call !== undefined && served.calls.mustHold(call)) {
    const copy = detached(request);
    const resume = (): void => handleRequest(device, served, cached, copy);
    const abort = (): void => reply(undefined, 'EIO');
    return served.calls.hold.hold({ pid: request.pid, resume, abort });
  }
  const isHeld = (moment: CrashMoment): boolean =>
    isChange(request) &&
    served.crashTrap.holds(moment, call, request.pid, () => reply(undefined, 'EIO'));
  if (isHeld('before')) return;
  const carryOut = (intact: FuseRequest): void => {
    const lines = served.lines.linesIn(intact, call);
    const succeed = (body: Uint8Array | void): void => {
      if (isHeld('after') || served.lines.holds(lines, request.pid, () => reply(body))) return;
      reply(body);
    };
    try {
      cached.note(intact);
      const result = runWatched(served, intact, () =>
        served.calls.carryOut(intact, call, () => run(served, intact)),
      );
      if (result instanceof Promise)
        result.then(succeed, (error: unknown) => reply(undefined, errorNameOf(error)));
      else succeed(result);
    } catch (error) {
      const name = errorNameOf(error);
      // A failed write is first dropped from the kernel's cache. Write-backs of memory-mapped pages
      // are exempt: their pages are locked meanwhile, and hold what the program wants.
      if (operation !== 'write' || name === 'ESTALE' || isMappedWrite(intact))
        reply(undefined, name);
      else void cached.drop(intact).then(() => reply(undefined, name));
    }
  };
  if (!served.imageTrap.isHolding || call === undefined || !isChange(request))
    return carryOut(request);
  const copy = detached(request);
  served.imageTrap.hold(() => carryOut(copy));
}

/** The next request overwrites the buffer of this one. */
const detached = (request: FuseRequest): FuseRequest => ({
  ...request,
  body: Buffer.from(request.body),
});

/**
 * Runs the operation. `SyncWatch` detects `syncfs` by keeping a page of a hidden marker file dirty,
 * which the call then writes back. So if the operation changes the disk, its reply waits until that
 * page is dirty.
 */
function runWatched(
  { volume: { disk }, syncWatch, slowSyncs }: FuseContext,
  request: FuseRequest,
  run: () => ReturnType<Operation>,
): ReturnType<Operation> {
  const { writes } = disk;
  const result = run();
  if (disk.writes === writes) return result;
  slowSyncs.noteChange();
  const watching = syncWatch.afterChange();
  // The write-back of memory-mapped pages must not wait, because the kernel may block dirtying the
  // marker until that write-back has finished.
  return watching === undefined || isMappedWrite(request) ? result : watching.then(() => result);
}

function errorNameOf(error: unknown): ErrorName {
  if (error instanceof OperationError) return error.code;
  if (error instanceof DiskError) return error.code;
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC') return code;
  throw error;
}
