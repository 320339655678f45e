/** Fails one call with an I/O error. Only a sync has an effect when it fails. */
import { constants } from 'node:fs';
import type { DiskCall } from '../../../../core/faults/crash-point.ts';
import type { FailedCall } from '../../../../core/seams/host-faults.ts';
import type { Inode } from '../../model/inodes.ts';
import { isCallAt, type MadeCall } from '../disk-calls.ts';
import { type FuseRequest, uint64 } from '../fuse/protocol.ts';
import { DroppedWrites } from './dropped-writes.ts';

interface Arming {
  readonly point: DiskCall;
  readonly dropsWrites: boolean;
  readonly failedReads: { readonly inode: number; readonly start: number; readonly end: number }[];
  readonly end: (failed: FailedCall | undefined) => void;
}

export class CallFailure {
  readonly dropped = new DroppedWrites();
  readonly #isSpared: (request: FuseRequest) => boolean;
  #armed: Arming | undefined;

  constructor(isSpared: (request: FuseRequest) => boolean) {
    this.#isSpared = isSpared;
  }

  get point(): DiskCall | undefined {
    return this.#armed?.point;
  }

  /** Resolves when the call has failed, or with undefined after `disarm`. */
  arm(point: DiskCall, dropsWrites: boolean): Promise<FailedCall | undefined> {
    this.disarm();
    return new Promise((end) => {
      this.#armed = { point, dropsWrites, failedReads: [], end };
    });
  }

  disarm(): void {
    this.#armed?.end(undefined);
    this.#armed = undefined;
    this.dropped.forgetUnsynced();
  }

  /** Whether the request must fail. */
  fails(request: FuseRequest, call: MadeCall, inode: Inode): boolean {
    const armed = this.#armed;
    if (armed === undefined || !isCallAt(call, armed.point) || this.#isSpared(request))
      return false;
    if (request.operation === 'read' && !reachesProgram(request, armed)) return true;
    const drops = call.call === 'sync' && inode.kind === 'file' && armed.dropsWrites;
    const bytesDropped = drops ? this.dropped.drop(inode) : 0;
    armed.end({ failedCall: call.call, path: call.path ?? call.files, bytesDropped });
    this.disarm();
    return true;
  }
}

/**
 * The kernel fills its cache by reading ahead, and ignores an error of that. It then asks again for
 * the page that the program needs, and passes on only this second error.
 */
function reachesProgram({ inode, body }: FuseRequest, { failedReads }: Arming): boolean {
  // `struct fuse_read_in` has the flags of the open file at offset 32.
  if ((body.readUInt32LE(32) & constants.O_DIRECT) !== 0) return true;
  const start = uint64(body, 8);
  if (failedReads.some((read) => read.inode === inode && read.start <= start && start < read.end))
    return true;
  failedReads.push({ inode, start, end: start + body.readUInt32LE(16) });
  return false;
}
