/**
 * Makes a node's log lines points, in the process that serves its disk. Each line is counted as the
 * call `line`, and the write that completes it is held if a crash or a hold waits for its kind.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { DiskCall, LateLine } from '../../../core/faults/crash-point.ts';
import { logFiles } from '../../../store/log-times.ts';
import type { CallRecord } from '../served/call-record.ts';
import type { CallHold } from '../served/calls/call-hold.ts';
import type { CrashTrap } from '../served/crash-trap.ts';
import type { FuseRequest } from '../served/fuse/protocol.ts';
import { mount, type Mount } from '../served/mount.ts';
import { followLog } from './followed-log.ts';
import { lineClassifier, type LineClassifier } from './line-kind.ts';
import { LineReader, type ClassifiedLine } from './line-reader.ts';
import { hasLogHeader } from './log-formats.ts';
import { serveOutputFiles } from './output-files.ts';

export interface LineSources {
  /** The folder with the node's `stdout.log` and `stderr.log`. */
  readonly logFolder: string;
  /** Where to mount the files that the node will write to. Without it, the logs are followed. */
  readonly mountPoint: string | undefined;
  readonly nodeNames: readonly string[];
}

/** The first line of a kind, and why the latest was seen late, if it was. */
export interface LineExample extends ClassifiedLine {
  readonly late: LateLine | undefined;
}

/** Kinds beyond these limits are not counted, but a fault can still name them. */
const kindsMax = 500;
/** Of kinds with the same first two words, so that one varying message cannot fill the table. */
const variantsMax = 32;
const readersMax = 16;
/** More messages than this in one write have waited in a buffer. */
const unbufferedLinesMax = 3;

/** Journals have such names too, so each line must also look like a log's. */
const logName = /(?:^|[/._-])(?:logs?|logfile|err|out)(?:$|[/.*])/i;

/** A write takes about a millisecond on a busy host, so this many would slow the node down. */
const isVerbose = (writes: number, seconds: number): boolean =>
  writes > Math.max(3000, 500 * seconds);

export class LinePoints {
  readonly #record: CallRecord;
  readonly #crashTrap: CrashTrap;
  readonly #hold: CallHold;
  readonly #examples = new Map<string, LineExample>();
  readonly #variants = new Map<string, number>();
  /** By the name of an output, or the inode of a file on the disk. */
  readonly #readers = new Map<string | number, LineReader>();
  /** Undefined in a run without points. */
  #kindOf: LineClassifier | undefined;
  #mount: Mount | undefined;
  #outputWrites = 0;
  #isFollowing = false;

  constructor(record: CallRecord, crashTrap: CrashTrap, hold: CallHold) {
    this.#record = record;
    this.#crashTrap = crashTrap;
    this.#hold = hold;
  }

  get examples(): readonly LineExample[] {
    return [...this.#examples.values()];
  }

  /** Must precede each start of the node. Resolves with whether it is to write to the mount. */
  async watch({ logFolder, mountPoint, nodeNames }: LineSources): Promise<boolean> {
    // A kill may have cut off the last line.
    this.#readers.clear();
    this.#kindOf ??= lineClassifier(new Set(nodeNames.map((name) => name.toLowerCase())));
    if (this.#isFollowing) return false;
    if (mountPoint === undefined) this.#follow(logFolder, 'container');
    else if (isVerbose(this.#outputWrites, process.uptime())) this.#follow(logFolder, 'verbose');
    else this.#mount ??= await this.#mountOutput(logFolder, mountPoint);
    return !this.#isFollowing;
  }

  #mountOutput(logFolder: string, mountPoint: string): Promise<Mount> {
    mkdirSync(mountPoint, { recursive: true });
    return mount(mountPoint, (device) =>
      serveOutputFiles(device, logFolder, ({ file, bytes, pid, release }) => {
        this.#outputWrites += 1;
        if (!this.holds(this.#read(file, bytes), pid, release)) release();
      }),
    );
  }

  /** A process cannot exit while it waits for a request of a mounted file system. */
  async close(): Promise<void> {
    await this.#mount?.abandon().catch(() => {});
  }

  /** The lines that a request to the disk adds to a text log in the data folder. */
  linesIn({ inode, body }: FuseRequest, call: DiskCall | undefined): readonly ClassifiedLine[] {
    if (this.#kindOf === undefined || call?.call !== 'write') return [];
    const bytes = body.subarray(40);
    if (!logName.test(call.files) || bytes.includes(0)) return [];
    return this.#read(inode, bytes, hasLogHeader);
  }

  /** Takes the lines of one write. True if that write must wait until `release` is called. */
  holds(lines: readonly ClassifiedLine[], pid: number, release: () => void): boolean {
    let isHeld = false;
    for (const line of lines) {
      const call = this.#count(line, lines.length > unbufferedLinesMax ? 'buffered' : undefined);
      isHeld ||= this.#crashTrap.holdsLine(call, pid, release);
      if (isHeld || !this.#hold.isAt(call)) continue;
      this.#hold.hold({ pid, resume: release, abort: release });
      isHeld = true;
    }
    return isHeld;
  }

  /** The writer has moved on, so a line can freeze the disk but cannot hold a thread. */
  #follow(logFolder: string, late: LateLine): void {
    this.#isFollowing = true;
    for (const file of logFiles)
      followLog(join(logFolder, file), (bytes) => {
        for (const line of this.#read(file, bytes))
          this.#crashTrap.holdsLine(this.#count(line, late), 0, () => {});
      });
  }

  #read(
    log: string | number,
    bytes: Buffer,
    accepts?: (line: string) => boolean,
  ): ClassifiedLine[] {
    const reader = this.#readers.get(log) ?? new LineReader(this.#kindOf, accepts);
    // The least recently used reader comes first.
    this.#readers.delete(log);
    this.#readers.set(log, reader);
    if (this.#readers.size > readersMax) this.#readers.delete(this.#readers.keys().next().value!);
    return reader.read(bytes);
  }

  #count(line: ClassifiedLine, late: LateLine | undefined): DiskCall {
    const call = { call: 'line', files: line.kind } as const;
    const first = this.#examples.get(line.kind);
    if (first === undefined && !this.#admit(line.kind)) return call;
    if (first === undefined || first.late !== late)
      this.#examples.set(line.kind, { ...(first ?? line), late });
    this.#record.count(call);
    return call;
  }

  #admit(kind: string): boolean {
    const start = kind.split('-', 2).join('-');
    const variants = this.#variants.get(start) ?? 0;
    if (this.#examples.size >= kindsMax || variants >= variantsMax) return false;
    this.#variants.set(start, variants + 1);
    return true;
  }
}
