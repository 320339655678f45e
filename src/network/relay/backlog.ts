/**
 * Buffers the exchanges (requests with their results) that the relay, dsp's TCP proxy, has
 * recorded. The controller, the process that runs the test, takes them in batches.
 */
import type { Exchange, UnreadLink } from '../../core/model/exchange.ts';

/** Beyond this size, exchanges are dropped: waiting for the controller would slow the service. */
const charsMax = 2 ** 24;
/** The approximate size of an exchange without its text, parameters and result. */
const overheadChars = 400;

export class ExchangeBacklog {
  isRecording = false;
  #exchanges: Exchange[] = [];
  #chars = 0;
  readonly #unread = new Map<string, UnreadLink>();

  add(exchange: Exchange): void {
    if (!this.isRecording) return;
    const { from, to, text, parameters, result = '' } = exchange;
    if (this.#chars >= charsMax)
      return this.addUnread({ from, to, reason: 'more traffic than could be recorded' });
    this.#chars += overheadChars + text.length + result.length;
    for (const parameter of parameters) this.#chars += parameter.length;
    this.#exchanges.push(exchange);
  }

  /** Notes a link whose traffic is missing from the recording. */
  addUnread(link: UnreadLink): void {
    if (this.isRecording) this.#unread.set(`${link.from} ${link.to} ${link.reason}`, link);
  }

  take(): { readonly exchanges: Exchange[]; readonly unread: UnreadLink[] } {
    const taken = { exchanges: this.#exchanges, unread: [...this.#unread.values()] };
    this.#exchanges = [];
    this.#chars = 0;
    this.#unread.clear();
    return taken;
  }
}
