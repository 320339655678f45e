/** The failures of single statements: which are possible, and the one that a trial injects. */
import type { Failure, Statement } from '../../core/model/explore.ts';
import type { ErrorCode } from '../../core/protocols/protocol.ts';
import { isServiceCall, protocolNamed } from '../../core/protocols/registry.ts';
import type { ErrorDecision, OpenExchange } from '../wire/policy.ts';
import type { ScheduledChannel, TrackedStatement } from './channel.ts';

/** The errors that need no concurrent transaction. */
export const outagesOf = (request: OpenExchange): string[] =>
  protocolNamed(request.exchange.protocol!).errors?.outagesOf(request) ?? [];

/** An error cannot replace a reply that is already one. */
export function injectableErrors(statement: Statement): readonly string[] {
  const { protocol, result = '', isError, possibleErrors } = statement;
  if (!isServiceCall(protocol)) return isError || result === 'ROLLBACK' ? [] : possibleErrors;
  return possibleErrors.filter((error) => result.startsWith('2') || !error.endsWith('after'));
}

export class ArmedFailure {
  readonly failure: Failure;
  hasFired = false;
  #target: TrackedStatement | undefined;

  constructor(failure: Failure) {
    this.failure = failure;
  }

  errorFor(statement: TrackedStatement): ErrorDecision | undefined {
    if (this.failure.kind !== 'error' || !this.#aimsAt([statement])) return undefined;
    const [code, moment] = this.failure.error!.split(' ') as [ErrorCode, string?];
    return { by: 'explore', code, isAfter: moment === 'after', injected: () => this.#fire() };
  }

  /** Whether it has cut the connection before these statements. */
  cuts(statements: readonly TrackedStatement[]): boolean {
    if (!this.#aimsAt(statements) || this.failure.kind !== 'cut') return false;
    this.#target!.request.exchange.injectedBy = 'explore';
    this.#target!.channel.cut();
    this.#fire();
    return true;
  }

  /** Whether the data just read is lost. The reset waits for the result, to be sure of it. */
  loses(channel: ScheduledChannel, awaited: readonly TrackedStatement[]): boolean {
    if (this.failure.kind !== 'lost-reply' || this.#target?.channel !== channel) return false;
    const { endedNs, protocol } = this.#target.request.exchange;
    // The head of an HTTP response would give the result away.
    if (endedNs === undefined && !isServiceCall(protocol)) return false;
    for (const { request } of awaited) request.exchange.isReplyLost = true;
    if (endedNs !== undefined) channel.cut();
    this.#fire();
    return true;
  }

  #aimsAt(statements: readonly TrackedStatement[]): boolean {
    if (this.#target !== undefined) return false;
    const id = this.failure.statement;
    this.#target = statements.find(({ facts, beginId }) => facts.id === id || beginId === id);
    return this.#target !== undefined;
  }

  #fire(): void {
    this.hasFired = true;
    this.#target!.facts.failure = this.failure.kind;
  }
}
