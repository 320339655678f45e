/**
 * Decides whether a link's clients refuse the relay's TLS.
 *
 * Only some clients send a TLS alert. Others check the certificate after the handshake, or after
 * the login, and just close the connection. A client that is killed does the same, so such a close
 * counts only on a link that has never worked, or if it keeps happening.
 */
import { type Link, linkName } from '../../core/model/ids.ts';

export interface TlsFailure {
  readonly link: Link;
  readonly reason: string;
}

/** How the start of a connection went: the first of these events to occur on it. */
export type TlsOutcome =
  | { readonly type: 'sent-command' | 'closed-before-login' | 'closed-after-login' }
  | { readonly type: 'failed'; readonly reason: string };

interface LinkRecord {
  readonly link: Link;
  hasWorked: boolean;
  /** The number of suspicious closes since the last connection that worked. */
  closes: number;
  reason?: string;
}

const closesOnWorkingLinkMin = 3;
const closedReason = 'the client closed the connection before its first statement';

export class TlsFailures {
  readonly #records = new Map<string, LinkRecord>();

  get all(): TlsFailure[] {
    return [...this.#records.values()].flatMap(({ link, hasWorked, closes, reason }) => {
      if (reason !== undefined) return [{ link, reason }];
      const isRefused = closes >= (hasWorked ? closesOnWorkingLinkMin : 1);
      return isRefused ? [{ link, reason: closedReason }] : [];
    });
  }

  add(link: Link, outcome: TlsOutcome): void {
    const record = this.#records.get(linkName(link)) ?? { link, hasWorked: false, closes: 0 };
    this.#records.set(linkName(link), record);
    if (outcome.type === 'failed') record.reason ??= outcome.reason;
    else if (outcome.type === 'sent-command') {
      record.hasWorked = true;
      record.closes = 0;
    }
    // A close after the login does not count on a link that has worked, because a pool may drop
    // connections that it has never used.
    else if (outcome.type === 'closed-before-login' || !record.hasWorked) record.closes += 1;
  }
}
