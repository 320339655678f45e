/**
 * Failures of single statements for `dsp explore`: which errors a statement can get, and the
 * injection of the one failure that is planned for an execution.
 *
 * There are three kinds. An `error` replaces the statement's result, a `cut` resets the connection
 * before the statement arrives, and a `lost-reply` ends it after the statement has run. An error
 * is named by its code. The suffix in `500 after` means that the receiver does the work first.
 */
import type { Failure, Statement } from '../../core/model/explore.ts';
import type { ServerErrorCode } from '../protocols/protocol.ts';
import { isServiceCall, protocolNamed } from '../protocols/registry.ts';
import type { ErrorDecision, OpenExchange } from '../taps/policy.ts';
import type { ScheduledChannel, TrackedStatement } from './channel.ts';

/**
 * The errors that a statement can get without a concurrent transaction: an HTTP 5xx before or after
 * the work, a Redis that is loading its data, or a cancelled query.
 */
export const outageErrorsOf = (request: OpenExchange): string[] =>
  protocolNamed(request.exchange.protocol!).errors?.outagesOf(request) ?? [];

/** Narrows the possible errors once the result is known: no error can replace another error. */
export function injectableErrors(statement: Statement): readonly string[] {
  const { protocol, result = '', isError, possibleErrors } = statement;
  if (!isServiceCall(protocol)) return isError || result === 'ROLLBACK' ? [] : possibleErrors;
  // An HTTP call can fail after its work only if that work succeeded.
  return possibleErrors.filter((error) => result.startsWith('2') || !error.endsWith('after'));
}

/** Waits for the statement that a failure names, and injects the failure once. */
export class ArmedFailure {
  readonly failure: Failure;
  hasFired = false;
  #target: TrackedStatement | undefined;

  constructor(failure: Failure) {
    this.failure = failure;
  }

  /** Returns the error to inject if this statement is the target of an `error` failure. */
  errorFor(statement: TrackedStatement): ErrorDecision | undefined {
    if (this.failure.kind !== 'error' || !this.#acquireTarget([statement])) return undefined;
    const [code, moment] = this.failure.error!.split(' ') as [ServerErrorCode, string?];
    return { by: 'explore', code, isAfter: moment === 'after', injected: () => this.#markFired() };
  }

  /**
   * Resets the connection and returns true if one of these statements is the target of a `cut`.
   * Also notes the target of a `lost-reply`, for `tryLoseReply`.
   */
  tryCut(statements: readonly TrackedStatement[]): boolean {
    if (!this.#acquireTarget(statements) || this.failure.kind !== 'cut') return false;
    this.#target!.decoded.exchange.injectedBy = 'explore';
    this.#target!.channel.cut();
    this.#markFired();
    return true;
  }

  /**
   * Returns true if the data just read from the server must be dropped. `awaited` lists the
   * statements that were waiting for it. The connection is reset only when the target has its
   * result, so that the statement has certainly run.
   */
  tryLoseReply(channel: ScheduledChannel, awaited: readonly TrackedStatement[]): boolean {
    if (this.failure.kind !== 'lost-reply' || this.#target?.channel !== channel) return false;
    const { endedNs, protocol } = this.#target.decoded.exchange;
    // An incomplete reply may pass, except in HTTP, where the head already shows the result.
    if (endedNs === undefined && !isServiceCall(protocol)) return false;
    for (const { decoded } of awaited) decoded.exchange.isReplyLost = true;
    if (endedNs !== undefined) channel.cut(this.failure.isOrderly);
    this.#markFired();
    return true;
  }

  /**
   * Stores the failure's statement as the target if it is among these, and returns true that one
   * time. The first statement of a transaction stands in for its BEGIN.
   */
  #acquireTarget(statements: readonly TrackedStatement[]): boolean {
    if (this.#target !== undefined) return false;
    const id = this.failure.statement;
    this.#target = statements.find(({ facts, beginId }) => facts.id === id || beginId === id);
    return this.#target !== undefined;
  }

  #markFired(): void {
    this.hasFired = true;
    this.#target!.facts.failure = this.failure.kind;
  }
}
