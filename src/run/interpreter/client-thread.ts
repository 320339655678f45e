/**
 * A client thread: one client at a time, opened when an operation needs it, closed and replaced
 * when it is no longer reliable. `Performer` documents the public methods.
 *
 * An operation ends as `ok`, `fail` (it did not happen) or `info` (it may have). After `info` its
 * client is dropped, because a late response to the old operation could be mistaken for the
 * response to the next. An operation that was never sent definitely did not happen: if no client
 * can be opened the operation is `fail`, even if opening timed out.
 */
import { DspError, messageOf } from '../../core/errors.ts';
import { isClientBug } from '../../core/seams/client-bug.ts';
import type { ProcessId } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { type Client, type Completion, fail } from '../../core/seams/client.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import { nsPerMs } from '../../core/time.ts';
import type { InterpreterLimits } from './limits.ts';
import type { AbandonReason, RecordedCompletion, Performer, SuspendTimeout } from './performer.ts';

export interface ClientSource {
  /**
   * Opens a client for a process. An error that it throws is classified, and the operation that
   * needed the client is `fail`.
   */
  openClient(process: number, thread: number, signal: AbortSignal): Promise<Client>;
  /**
   * False while the harness has no capacity to open a client. The thread then gets no operation, so
   * that the wait does not count against a timeout.
   */
  mayOpen?(thread: number): boolean;
  /** True once after the thread was moved to another node, which ends its process. */
  takeMove?(thread: number): boolean;
  /**
   * Distinguishes errors that mean "definitely did not happen" from all others. Not called for a
   * harness error, which ends the run.
   */
  classify(thrown: unknown): Completion;
}

export class ClientThread implements Performer {
  timeoutNs: number;
  readonly #thread: number;
  readonly #source: ClientSource;
  readonly #limits: InterpreterLimits;
  readonly #closing = new Set<Promise<void>>();
  #client: Client | undefined;
  /** The last result showed that the client cannot be used again. */
  #isBroken = false;
  /**
   * Set while the current operation has not been sent, because its client is being opened or
   * prepared, or failed at that. It holds the operation's signal, which identifies it.
   */
  #opening: AbortSignal | undefined;
  /** The client's last call threw. */
  #hasThrown = false;
  /** Consecutive operations that lost their client, got none, or failed immediately. */
  #consecutiveFailures = 0;

  constructor(thread: number, timeoutNs: number, source: ClientSource, limits: InterpreterLimits) {
    this.#thread = thread;
    this.timeoutNs = timeoutNs;
    this.#source = source;
    this.#limits = limits;
  }

  get node(): NodeId | undefined {
    return this.#client?.node;
  }

  endsProcess(): boolean {
    const hasMoved = this.#source.takeMove?.(this.#thread) === true;
    if (!hasMoved && this.#client?.isOver?.() !== true) return false;
    this.#drop();
    return true;
  }

  perform(
    operation: OperationSpec,
    process: ProcessId,
    signal: AbortSignal,
    suspendTimeout?: SuspendTimeout,
  ): Promise<RecordedCompletion> {
    const client = this.#client;
    if (client !== undefined && client.isOpen?.() !== false)
      return this.#prepareAndInvoke(client, operation, signal, suspendTimeout);
    this.#drop();
    return this.#openAndInvoke(operation, process as number, signal, suspendTimeout);
  }

  abandon({ value }: OperationSpec, reason: AbandonReason): RecordedCompletion {
    const sent = this.#opening === undefined;
    this.#opening = undefined;
    const requests = this.#client?.requests?.();
    return { type: sent ? 'info' : 'fail', value, error: reason, node: this.node, requests };
  }

  ended({ type }: RecordedCompletion, durationNs: number): number {
    if (type === 'info' || this.#isBroken) this.#drop();
    const failedImmediately = this.#hasThrown && durationNs < immediateFailureNs;
    const countsAsFailure = type !== 'ok' && (this.#client === undefined || failedImmediately);
    this.#consecutiveFailures = countsAsFailure ? this.#consecutiveFailures + 1 : 0;
    return this.#backOffMs() * nsPerMs;
  }

  isReady(): boolean {
    return this.#client !== undefined || this.#source.mayOpen?.(this.#thread) !== false;
  }

  async close(): Promise<void> {
    this.#drop();
    await Promise.all(this.#closing);
  }

  async #openAndInvoke(
    operation: OperationSpec,
    process: number,
    signal: AbortSignal,
    suspendTimeout: SuspendTimeout | undefined,
  ): Promise<RecordedCompletion> {
    this.#opening = signal;
    let client: Client;
    try {
      client = await this.#source.openClient(process, this.#thread, signal);
    } catch (thrown) {
      if (isHarnessError(thrown)) throw thrown;
      return outcomeOf(operation, notSent(this.#source.classify(thrown), thrown), undefined);
    }
    if (this.#opening !== signal) {
      // The operation was abandoned while the client was opened and is recorded as `fail`, so it
      // must not be sent.
      this.#close(client);
      return outcomeOf(operation, fail('abandoned'), undefined);
    }
    this.#opening = undefined;
    this.#client = client;
    return this.#prepareAndInvoke(client, operation, signal, suspendTimeout);
  }

  /**
   * Lets the client prepare the operation, if it needs to, and then sends it. The operation's
   * timeout does not run during the preparation.
   */
  #prepareAndInvoke(
    client: Client,
    operation: OperationSpec,
    signal: AbortSignal,
    suspendTimeout: SuspendTimeout | undefined,
  ): Promise<RecordedCompletion> {
    const preparing = client.prepare?.(operation);
    if (preparing === undefined) return this.#invoke(client, operation, signal);
    this.#opening = signal;
    const restartTimeout = suspendTimeout?.();
    return preparing.then(
      () => {
        if (signal.aborted) return outcomeOf(operation, fail('abandoned'), client);
        this.#opening = undefined;
        restartTimeout?.();
        return this.#invoke(client, operation, signal);
      },
      (thrown: unknown) => {
        // Dropping the client makes the thread back off.
        if (!signal.aborted) this.#isBroken = true;
        return outcomeOf(operation, notSent(this.#source.classify(thrown), thrown), client);
      },
    );
  }

  async #invoke(
    client: Client,
    operation: OperationSpec,
    signal: AbortSignal,
  ): Promise<RecordedCompletion> {
    let completion: Completion;
    let thrown = false;
    try {
      completion = await client.invoke(operation, signal);
    } catch (error) {
      if (isHarnessError(error)) throw error;
      thrown = true;
      completion = neverOk(this.#source.classify(error), error);
    }
    // A late response must not affect the client that has replaced this one.
    if (this.#client === client) {
      this.#hasThrown = thrown;
      // A client that cannot report whether it is open is not trusted after it has thrown.
      this.#isBroken = client.isOpen?.() === false || (thrown && client.isOpen === undefined);
    }
    return outcomeOf(operation, completion, client);
  }

  /** Closes in the background; errors are ignored. */
  #close(client: Client): void {
    const closing = closeQuietly(client).then(() => {
      this.#closing.delete(closing);
    });
    this.#closing.add(closing);
  }

  #drop(): void {
    if (this.#client !== undefined) this.#close(this.#client);
    this.#client = undefined;
    this.#isBroken = false;
  }

  /** The pause before the next operation: none after one failure, then doubling with each. */
  #backOffMs(): number {
    const { backOffMsFirst, backOffMsMax } = this.#limits;
    if (this.#consecutiveFailures < 2) return 0;
    return Math.min(backOffMsMax, backOffMsFirst * 2 ** (this.#consecutiveFailures - 2));
  }
}

/** A real response from a node almost never arrives this fast. */
const immediateFailureNs = nsPerMs;

/** An error in the client's own code: a verdict on such a history would mean nothing. */
const isHarnessError = (thrown: unknown): boolean =>
  (thrown instanceof DspError && thrown.code === 'harness') || isClientBug(thrown);

function outcomeOf(
  { value }: OperationSpec,
  completion: Completion,
  client: Client | undefined,
): RecordedCompletion {
  const node = client?.node;
  const requests = client?.requests?.();
  return completion.type === 'ok'
    ? { type: 'ok', value: completion.value, error: undefined, node, requests }
    : { type: completion.type, value, error: completion.error, node, requests };
}

/** Nothing was sent, so the operation did not happen, whatever the error is. */
const notSent = (completion: Completion, thrown: unknown): Completion => ({
  type: 'fail',
  error: completion.type === 'ok' ? messageOf(thrown) : completion.error,
});

/** A thrown error is never a success, even if the registry classifies it as one. */
const neverOk = (completion: Completion, thrown: unknown): Completion =>
  completion.type === 'ok' ? { type: 'info', error: messageOf(thrown) } : completion;

async function closeQuietly(client: Client): Promise<void> {
  try {
    await client.close();
  } catch {
    // The client is no longer used, so an error on closing it does not matter.
  }
}
