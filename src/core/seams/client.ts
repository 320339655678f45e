/**
 * The interface of a client, which performs one operation and returns its completion. Clients never
 * retry: that is up to the workload.
 */
import type { NodeId } from '../model/ids.ts';
import type { OperationSpec } from './generator.ts';

export type Completion =
  | { readonly type: 'ok'; readonly value?: unknown }
  /**
   * `fail`: it definitely did not happen. `info`: unknown; it may have happened, or may still
   * happen.
   */
  | { readonly type: 'fail' | 'info'; readonly error: string };

/**
 * The completion of an operation that did not succeed. It is an error, so that a client can throw
 * it, with the reason in the client's own words: `throw fail('40001')`.
 */
export class OperationError extends Error {
  override readonly name = 'OperationError';
  readonly type: 'fail' | 'info';

  constructor(type: 'fail' | 'info', error: string) {
    super(error);
    this.type = type;
  }

  get error(): string {
    return this.message;
  }
}

export const ok = (value?: unknown): Completion => ({ type: 'ok', value });
/** The error to throw if the operation definitely did not happen and never will. */
export const fail = (error: string): OperationError => new OperationError('fail', error);
/** The error to throw if the outcome is unknown, and the operation may still take effect. */
export const info = (error: string): OperationError => new OperationError('info', error);

/**
 * Recognised by name, not by class: a `dsp.config.ts` may import another copy of the package than
 * the one that runs.
 */
export const isOperationError = (value: unknown): value is OperationError =>
  value instanceof Error &&
  value.name === 'OperationError' &&
  'type' in value &&
  (value.type === 'fail' || value.type === 'info');

export interface Client {
  /** The node that it talks to, recorded in the history. */
  readonly node?: NodeId;
  /**
   * Work that the operation needs first, such as a login; undefined if there is none. It must limit
   * its own duration, because the operation's timeout starts afterwards. If it rejects, the
   * operation is `fail`.
   */
  prepare?(operation: OperationSpec): Promise<void> | undefined;
  /**
   * Errors that it throws are classified by the error registry. Results that arrive after `signal`
   * aborts are ignored.
   */
  invoke(operation: OperationSpec, signal: AbortSignal): Promise<Completion>;
  /**
   * False once its connection is lost, so that the next operation needs a new client. A client
   * without this method is replaced whenever `invoke` throws, and otherwise kept.
   */
  isOpen?(): boolean;
  /** True once it has been used long enough: the next operation gets a new process and client. */
  isOver?(): boolean;
  /** The requests of its current or last operation, for the history. */
  requests?(): readonly string[];
  close(): Promise<void>;
}
