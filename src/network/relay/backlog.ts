/** What the relay has recorded and the controller has not yet taken. */
import type { Exchange, UnreadLink } from '../../core/wire/exchange.ts';

/** Beyond this, exchanges are left out: waiting for the controller would slow the service down. */
const charsMax = 2 ** 24;
/** About what the other fields of an exchange take. */
const overheadChars = 400;

export class Backlog {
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
