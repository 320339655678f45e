/**
 * Carries out the policies' errors on one connection.
 *
 * An error that is only forged would leave the transaction alive, and a later COMMIT would succeed.
 * So a database gets a substitute for the request, which has the effect of the error, and its reply
 * to that is replaced. The readers know where messages begin and end, and say what to replace.
 */
import type { Link } from '../../core/model/ids.ts';
import { errorReply } from './error-messages.ts';
import type { OpenExchange, Policy } from './policy.ts';
import { SqlState } from '../../core/protocols/common/sql-errors.ts';
import { Splicer } from './splicer.ts';

export interface Injection {
  /** The request passes unchanged. */
  readonly isAfter: boolean;
  /** The error ends the transaction. */
  readonly rollsBack: boolean;
  /** Puts the error in place of this range of the receiver's bytes. */
  replaceReply(start: number, end: number, replacedStatus?: number): void;
  /** Sends the error in the receiver's name. */
  respond(): void;
}

export class Injector {
  readonly requests = new Splicer();
  readonly replies = new Splicer();
  /** What the current chunk causes besides its delivery. */
  response: Uint8Array | 'reset' | undefined;
  readonly #link: Link;
  readonly #connection: number;
  readonly #policies: readonly Policy[];
  readonly #sql = new SqlState();
  #request: OpenExchange | undefined;
  #hasInjected = false;

  constructor(link: Link, connection: number, policies: readonly Policy[]) {
    this.#link = link;
    this.#connection = connection;
    this.#policies = policies;
  }

  /** Whether incomplete messages must wait. An injection may need edits after its fault's end. */
  get isActive(): boolean {
    return (
      this.#hasInjected ||
      this.#policies.some((policy) => policy.mayFail?.(this.#link, this.#connection))
    );
  }

  began(request: OpenExchange): void {
    const { protocol } = (this.#request = request).exchange;
    if (protocol === 'postgresql' || protocol === 'mysql') this.#sql.follow(request, protocol);
  }

  /**
   * Decides on the request that began last, at `start`. `mayRollBack` is false if its transaction
   * may have failed already.
   */
  decide(start: number, mayRollBack = true): Injection | undefined {
    if (!this.isActive) return undefined;
    const request = this.#request!;
    const { exchange } = request;
    const protocol = exchange.protocol!;
    const isSql = protocol === 'postgresql' || protocol === 'mysql';
    const conflicts = () => (isSql ? this.#sql.conflictsOf(request, protocol) : []);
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
    const rollsBack = code === '1213' || request.access.kind === 'commit';
    if (!isAfter && !this.requests.canReplaceFrom(start)) return undefined;
    if (rollsBack && !mayRollBack) return undefined;
    this.#hasInjected = true;
    const inject = (replacedStatus?: number): Buffer => {
      const { text, bytes } = errorReply(protocol, code, exchange.text);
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
