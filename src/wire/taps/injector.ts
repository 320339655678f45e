/**
 * Injects the errors that the policies choose into one connection.
 *
 * A forged error reply alone would leave the transaction alive, and a later COMMIT would succeed.
 * So the database gets a substitute request that has the error's effect, and the reply to that is
 * replaced. The readers know where messages begin and end, so they choose the bytes to replace.
 */
import type { Link } from '../../core/model/ids.ts';
import type { ErrorInjector, Injection } from '../protocols/common/reader.ts';
import type { ConflictTracker, ProtocolErrors } from '../protocols/protocol.ts';
import { protocolNamed } from '../protocols/registry.ts';
import type { OpenExchange, Policy } from './policy.ts';
import { Splicer } from './splicer.ts';

export class Injector implements ErrorInjector {
  readonly requests = new Splicer();
  readonly replies = new Splicer();
  response: Uint8Array | 'reset' | undefined;
  readonly #link: Link;
  readonly #connection: number;
  readonly #policies: readonly Policy[];
  #errors: ProtocolErrors | undefined;
  #conflicts: ConflictTracker | undefined;
  /** The latest request, to which `decide` applies. */
  #request: OpenExchange | undefined;
  #hasInjected = false;

  constructor(link: Link, connection: number, policies: readonly Policy[]) {
    this.#link = link;
    this.#connection = connection;
    this.#policies = policies;
  }

  /**
   * Whether incomplete messages must be held back, so that they can still be replaced. It stays
   * true after an injection, whose reply may arrive after the fault has ended.
   */
  get isActive(): boolean {
    return (
      this.#hasInjected ||
      this.#policies.some((policy) => policy.mayFail?.(this.#link, this.#connection))
    );
  }

  onRequest(request: OpenExchange): void {
    if (this.#request === undefined) {
      this.#errors = protocolNamed(request.exchange.protocol!).errors;
      this.#conflicts = this.#errors?.trackConflicts?.();
    }
    this.#request = request;
    this.#conflicts?.follow(request);
  }

  /**
   * Asks the policies whether the latest request, which begins at the offset `start`, should fail.
   * Returns undefined if not, if it is too late to replace it, or if the connection is to be reset.
   */
  decide(start: number, mayRollBack = true): Injection | undefined {
    const errors = this.#errors;
    if (errors === undefined || !this.isActive) return undefined;
    const request = this.#request!;
    const { exchange } = request;
    const conflicts = () => this.#conflicts?.conflictsOf(request) ?? [];
    const [decision] = this.#policies.flatMap(
      (policy) => policy.error?.(this.#link, request, conflicts) ?? [],
    );
    if (decision === undefined) return undefined;
    const { by, code, isAfter, injected } = decision;
    if (code === 'reset') {
      this.response = code;
      exchange.injectedBy = by;
      injected();
      return undefined;
    }
    const rollsBack = errors.rollsBack?.(code) || request.access.kind === 'commit';
    if (!isAfter && !this.requests.canReplaceFrom(start)) return undefined;
    if (rollsBack && !mayRollBack) return undefined;
    this.#hasInjected = true;
    // The error is recorded and counted only when the reader sends it.
    const inject = (replacedStatus?: number): Buffer => {
      const { text, bytes } = errors.encode(code, exchange.text);
      exchange.injectedBy = by;
      exchange.result = text;
      if (replacedStatus !== undefined) exchange.replacedStatus = replacedStatus;
      injected();
      return bytes;
    };
    return {
      isAfter,
      rollsBack,
      replaceReply: (from, to, status) => this.replies.replace(from, to, inject(status)),
      respond: () => void (this.response = inject()),
    };
  }
}
