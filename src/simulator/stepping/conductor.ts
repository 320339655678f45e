/**
 * The client of a conductor: the helper process that schedules the threads of a real database. The
 * binary protocol is defined in `conductor/conductor.h`. A step is synchronous, so it is one event
 * of the simulation, however many of the server's processes and threads run in it.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { startUserProgram } from '../../core/host/user-program.ts';
import { type SteppingTools, processRuntimeHint } from './build.ts';

// On the wire, a kind is its index in these lists, so their order must match `conductor.h`.
const requestKinds = [
  'start',
  'kill',
  'signal',
  'advance',
  'open',
  'data',
  'end',
  'close',
] as const;
const eventKinds = [
  'idle',
  'listening',
  'sent',
  'closed',
  'logged',
  'exited',
  'killed',
  'refused',
  'busy',
] as const;

export interface Request {
  readonly kind: (typeof requestKinds)[number];
  readonly connection?: number;
  /** `start`: the seed. `signal`: its number. `open`: the server's port. */
  readonly argument?: number;
  /** `start`: the server's IPv4 address. `open`: the client's. */
  readonly address?: string;
  readonly clientPort?: number;
  readonly bytes?: Uint8Array;
}

/** The server's clocks in whole microseconds, and a random number for the order of its tasks. */
export interface StepContext {
  readonly wallUs: number;
  readonly monotonicUs: number;
  readonly chance: number;
}

export interface ServerEvent {
  readonly kind: (typeof eventKinds)[number];
  /** A port, a connection, an exit status or a signal. */
  readonly value: number;
  readonly bytes: Buffer;
}

export interface Step {
  readonly events: readonly ServerEvent[];
  /** When the server must be stepped again, by its monotonic clock. */
  readonly deadlineUs: number | undefined;
}

export interface ConductorSpec {
  readonly tools: SteppingTools;
  /** The server's working folder. The conductor removes it when it ends. */
  readonly folder: string;
  /** The first word is a path. */
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** A command prefix that starts the conductor as another user. */
  readonly launcher?: readonly string[];
  /** The processor time that one step may take. */
  readonly busySeconds: number;
}

/** The path under which a server finds its `folder`. It is the same in every run. */
export const serverFolderPath = '/proc/self/fd/3';

// The sizes of the fixed headers. Any payload follows its header.
const requestBytes = 48;
const eventBytes = 16;

export class Conductor implements AsyncDisposable {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<unknown>;
  // The file descriptors through which requests are written and events are read.
  readonly #requests: number;
  readonly #replies: number;
  #buffer = Buffer.allocUnsafe(65_536);
  #isClosed = false;

  static async open(spec: ConductorSpec): Promise<Conductor> {
    const { tools, folder, command, environment, launcher = [], busySeconds } = spec;
    const conductorCommand = [tools.conductor, folder, tools.library, String(busySeconds)];
    const child = startUserProgram({
      command: [...conductorCommand, ...command],
      environment,
      confinement: unguarded('tool'),
      lifetime: 'until-stdin-closes',
      stdio: 'pipe',
      launcher,
    }) as ChildProcessWithoutNullStreams;
    let errors = '';
    child.stderr.on('data', (text: Buffer) => (errors += text.toString()));
    child.stdin.on('error', () => {});
    const ended = once(child, 'close').catch((error: Error) => (errors += error.message));
    // The conductor writes to standard output when it is ready. If it ends first, it has failed.
    if (await Promise.race([once(child.stdout, 'data'), ended.then(() => undefined)]))
      return new Conductor(child, ended, folder);
    throw environmentError(
      `--runtime sim cannot start a database on this host: ${errors.trim() || 'no output'}`,
      `${launcher.length > 0 ? 'run dsp as a user other than root; or ' : ''}${processRuntimeHint}`,
    );
  }

  private constructor(
    child: ChildProcessWithoutNullStreams,
    ended: Promise<unknown>,
    folder: string,
  ) {
    this.#child = child;
    this.#ended = ended;
    this.#requests = openSync(join(folder, 'requests'), 'w');
    this.#replies = openSync(join(folder, 'replies'), 'r');
  }

  /**
   * Sends a request, and reads events until `idle`, which says that all of the server's threads
   * wait again.
   */
  step(request: Request, moment: StepContext): Step {
    if (this.#isClosed) return { events: [], deadlineUs: undefined };
    const message = encodeRequest(request, moment);
    try {
      for (let sent = 0; sent < message.length;) sent += writeSync(this.#requests, message, sent);
    } catch {
      this.#throwLost();
    }
    const events: ServerEvent[] = [];
    // An event's header has its kind (4 bytes), the payload's length (4) and a value (8). The value
    // of `idle` is the next deadline, or negative if there is none.
    let offset = 0;
    let bufferedBytes = 0;
    for (;;) {
      bufferedBytes = this.#readUpTo(offset + eventBytes, bufferedBytes);
      const kind = eventKinds[this.#buffer.readUInt32LE(offset)]!;
      const end = offset + eventBytes + this.#buffer.readUInt32LE(offset + 4);
      const value = this.#buffer.readDoubleLE(offset + 8);
      if (kind === 'idle') return { events, deadlineUs: value < 0 ? undefined : value };
      bufferedBytes = this.#readUpTo(end, bufferedBytes);
      events.push({
        kind,
        value,
        bytes: Buffer.from(this.#buffer.subarray(offset + eventBytes, end)),
      });
      offset = end;
    }
  }

  /** Resolves when the server has ended and its folder is removed. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    closeSync(this.#requests);
    closeSync(this.#replies);
    this.#child.stdin.end();
    await this.#ended;
  }

  /** Reads until the buffer has `wanted` bytes, and returns how many it has. */
  #readUpTo(wanted: number, bufferedBytes: number): number {
    if (wanted > this.#buffer.length)
      this.#buffer = Buffer.concat([this.#buffer], Math.max(wanted, 2 * this.#buffer.length));
    let length = bufferedBytes;
    while (length < wanted) {
      const room = this.#buffer.length - length;
      // A read of 0 bytes means that the conductor has ended.
      length += readSync(this.#replies, this.#buffer, length, room, null) || this.#throwLost();
    }
    return length;
  }

  #throwLost(): never {
    this.#isClosed = true;
    throw environmentError(
      '--runtime sim: the process that steps a database has ended',
      `it needs Linux 5.3 or later, and may have been killed for lack of memory; ${processRuntimeHint}`,
    );
  }
}

/**
 * Encodes a request: six 32-bit words, the IPv4 address at offset 24, the two clocks as doubles at
 * 32 and 40, and then the payload.
 */
function encodeRequest(request: Request, { wallUs, monotonicUs, chance }: StepContext): Buffer {
  const { kind, connection = 0, argument = 0, address, clientPort = 0, bytes } = request;
  const length = bytes?.length ?? 0;
  const message = Buffer.allocUnsafe(requestBytes + length).fill(0, 0, requestBytes);
  const words = [requestKinds.indexOf(kind), connection, argument, length, chance, clientPort];
  words.forEach((word, index) => message.writeUInt32LE(word, 4 * index));
  if (address !== undefined) message.set(address.split('.').map(Number), 24);
  message.writeDoubleLE(wallUs, 32);
  message.writeDoubleLE(monotonicUs, 40);
  if (bytes !== undefined) message.set(bytes, requestBytes);
  return message;
}
