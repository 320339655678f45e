/**
 * Runs a real database server as the process of a simulated node. Every input (received bytes, a
 * signal, or one of the server's own deadlines) becomes one step of its conductor, the helper
 * process that runs the server until all of its threads wait again.
 */
import { constants } from 'node:os';
import type { Env } from '../../../nodes/sdk/env.ts';
import type { ConnectionEvents } from '../../../nodes/sdk/network.ts';
import { DspError, usageError } from '../../core/errors.ts';
import type { SteppedServer } from '../../core/seams/role.ts';
import type { Cancel } from '../../core/time.ts';
import { summarizeRequestPart } from '../network/describe-bytes.ts';
import { processRuntimeHint } from '../stepping/build.ts';
import type { Conductor, Request, ServerEvent } from '../stepping/conductor.ts';
import type { SimulatedHostId } from '../network/link.ts';
import type { NetworkConnection } from '../network/medium.ts';
import { isStreamPart, type StreamPart } from '../network/stream-part.ts';
import type { HostNetwork } from '../nodejs/host.ts';
import type { NodeProcess } from '../process/node-process.ts';
import { heldQueue } from '../../wire/taps/holds.ts';
import { causes } from '../nodejs/calls/cause.ts';
import { LockWaits } from './lock-waits.ts';

export interface SteppedDatabase {
  readonly server: SteppedServer;
  readonly version: string;
  readonly conductor: Conductor;
  readonly busySeconds: number;
  /**
   * Creates a function for one connection that decides how long to delay each part of its bytes.
   */
  readonly holds: (random: Env['random']) => (part: StreamPart, nowMs: number) => number;
  /** Ends the run without a verdict. */
  readonly lose: (error: DspError) => void;
  /** Resets the data folder of a stopped server to the template. False if it was empty. */
  readonly emptyDisk: () => boolean;
}

/** Added to the server's monotonic clock, because servers treat a time of 0 as "never". */
const uptimeUs = 1e9;

export class ServerProcess {
  readonly #database: SteppedDatabase;
  readonly #env: Env;
  readonly #process: NodeProcess;
  readonly #network: HostNetwork;
  // Both are undefined unless the run's requests are being traced.
  readonly #tracer = causes.getStore()?.tracer;
  readonly #waits = this.#tracer && new LockWaits();
  /** The open connections, by the number under which the conductor knows them. */
  readonly #connections = new Map<number, NetworkConnection>();
  #acceptedCount = 0;
  /** The timer for the server's next deadline. */
  #timer: { readonly deadlineUs: number; readonly cancel: Cancel } | undefined;
  #unfinishedLine = '';
  /** For the message about a step that does not end. */
  #lastRequest: StreamPart | undefined;

  constructor(database: SteppedDatabase, env: Env, process: NodeProcess, network: HostNetwork) {
    this.#database = database;
    this.#env = env;
    this.#process = process;
    this.#network = network;
  }

  start(): void {
    this.#process.onEnd = () => this.#step({ kind: 'kill' });
    this.#process.onSignal = (name) => {
      this.#step({ kind: 'signal', argument: constants.signals[name as NodeJS.Signals] });
      return true;
    };
    // The server's 32-bit random seed.
    const seed = Math.floor(this.#env.random.fork('server').fractionAt(0) * 2 ** 32);
    this.#step({ kind: 'start', argument: seed, address: this.#network.addressOf(this.#env.node) });
  }

  #accept(port: number, endpoint: NetworkConnection, from: SimulatedHostId): ConnectionEvents {
    const connection = ++this.#acceptedCount;
    const address = this.#network.addressOf(from);
    const clientPort = endpoint.diallerPort;
    const holdMsOf = this.#database.holds(this.#env.random);
    // Runs each action after its delay, and never before an earlier one of this connection.
    const inOrder = heldQueue(this.#env);
    this.#connections.set(connection, endpoint);
    const traced = this.#tracer?.conversations.get(clientPort);
    if (traced !== undefined) this.#waits!.conversations.set(connection, traced);
    this.#step({ kind: 'open', connection, argument: port, address, clientPort });
    const close = (): void => {
      if (!this.#connections.delete(connection)) return;
      this.#waits?.closed(connection);
      this.#step({ kind: 'close', connection });
    };
    return {
      frame: (part) => {
        if (!isStreamPart(part)) return;
        inOrder(holdMsOf(part, this.#env.monotonicNow()), (heldMs) => {
          if (part.isReset === true) return close();
          this.#deliver(connection, part, heldMs);
        });
      },
      closed: () => inOrder(0, close),
    };
  }

  #deliver(connection: number, part: StreamPart, heldMs: number): void {
    const { bytes, isLast, sender } = part;
    if (!this.#connections.has(connection)) return;
    if (bytes.length > 0) {
      sender?.wasRead(bytes.length);
      this.#lastRequest = part;
      this.#waits?.received(connection, bytes.length, heldMs);
      this.#step({ kind: 'data', connection, bytes });
    }
    if (isLast) this.#step({ kind: 'end', connection });
  }

  /** Passes one input to the server, runs it until it is idle, and handles what it did. */
  #step(request: Request): void {
    const env = this.#env;
    if (this.#process.state === 'dead' && request.kind !== 'kill') return;
    const monotonicUs = this.#monotonicUs();
    const wallUs = Math.round(env.wallNow() * 1000);
    // A 32-bit random number that decides the order of the server's threads in this step.
    const chance = Math.floor(env.random.fractionAt(monotonicUs) * 2 ** 32);
    try {
      const step = this.#database.conductor.step(request, { wallUs, monotonicUs, chance });
      this.#wakeAt(step.deadlineUs);
      for (const event of step.events) this.#handle(event, request);
      this.#waits?.stepped(request.connection);
    } catch (error) {
      if (!(error instanceof DspError)) throw error;
      this.#database.lose(error);
    }
  }

  #monotonicUs(): number {
    return uptimeUs + Math.round(this.#env.monotonicNow() * 1000);
  }

  /** Schedules a step for the server's next deadline, in microseconds of its monotonic clock. */
  #wakeAt(deadlineUs: number | undefined): void {
    if (deadlineUs === this.#timer?.deadlineUs) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    if (deadlineUs === undefined) return;
    const cancel = this.#env.after(Math.max(1, deadlineUs - this.#monotonicUs()) / 1000, () => {
      this.#timer = undefined;
      this.#step({ kind: 'advance' });
    });
    this.#timer = { deadlineUs, cancel };
  }

  /**
   * Applies one event of a step. Depending on `kind`, `value` is a connection's number, a port, an
   * exit status or a signal.
   */
  #handle({ kind, value, bytes }: ServerEvent, request: Request): void {
    if (kind === 'sent') {
      this.#waits?.sent(value, bytes);
      const part = { kind: 'bytes', bytes, isLast: false } as StreamPart;
      this.#connections.get(value)?.send(part);
    } else if (kind === 'closed') {
      this.#connections.get(value)?.close();
      this.#connections.delete(value);
      this.#waits?.closed(value);
    } else if (kind === 'listening')
      this.#network.listen(value, (endpoint, from) => this.#accept(value, endpoint, from));
    else if (kind === 'logged') this.#log(bytes.toString());
    else if (kind === 'exited') this.#env.exit(value);
    else if (kind === 'killed') this.#process.endBySignal(signalName(value));
    else throw this.#refusalError(kind === 'busy' ? undefined : bytes.toString(), request);
  }

  #log(text: string): void {
    const buffered = this.#unfinishedLine + text;
    const end = buffered.lastIndexOf('\n');
    this.#unfinishedLine = buffered.slice(end + 1);
    if (end === -1) return;
    for (const line of buffered.slice(0, end).split('\n')) this.#env.log(line);
  }

  /** `action` completes the sentence "the server …". If it is undefined, the step ran too long. */
  #refusalError(action: string | undefined, { kind }: Request): DspError {
    const { version, busySeconds } = this.#database;
    const server = `--runtime sim: ${this.#env.node} (${version})`;
    const during =
      kind === 'data' && this.#lastRequest
        ? `, for ${summarizeRequestPart(this.#lastRequest)}`
        : '';
    return action === undefined
      ? usageError(
          `${server} has been computing for ${busySeconds} s without a pause${during}`,
          `no timeout ends a query here, because computing takes no virtual time; raise --option sim.busy-seconds, or ${processRuntimeHint}`,
        )
      : usageError(`${server} ${action}${during}, which is not simulated`, processRuntimeHint);
  }
}

const signalName = (number: number): string =>
  Object.entries(constants.signals).find(([, each]) => each === number)?.[0] ?? `signal ${number}`;
