/**
 * Reads SMTP, and reports each message as one request. That request ends with the line `.` after
 * `DATA`, because until then the server has nothing to deliver.
 *
 * Only the recipients and the `Message-ID` are kept. A subject or a body often has a secret that no
 * name reveals, such as a login code.
 */
import { truncateAtWord } from '../common/literals.ts';
import { Queue } from '../common/queue.ts';
import {
  type ProtocolReader,
  type ReaderListener,
  Unreadable,
  type WireResult,
} from '../common/reader.ts';

/** The text of every request. */
export const sendText = 'SEND mail';

/** The rest of a longer line is skipped. */
const lineCharsMax = 1000;
const recipientsMax = 10;

type ReplyHandler = (reply: WireResult) => void;

const ignoreReply: ReplyHandler = () => {};

export class SmtpReader implements ProtocolReader {
  readonly #listener: ReaderListener;
  readonly #client = new LineSplitter();
  readonly #server = new LineSplitter();
  /** One for each reply that is due. A client may send several commands without waiting. */
  readonly #pending = new Queue<ReplyHandler>();
  #section: 'commands' | 'headers' | 'body' = 'commands';
  #recipients: string[] = [];
  #messageId: string | undefined;

  constructor(listener: ReaderListener) {
    this.#listener = listener;
    // The server's greeting.
    this.#pending.push(ignoreReply);
  }

  fromClient(bytes: Buffer): void {
    const chunkStart = this.#client.offset;
    for (const line of this.#client.linesIn(bytes)) {
      if (this.#section === 'commands') this.#readCommand(line);
      else if (line === '.') this.#reportMessage(chunkStart);
      else if (this.#section === 'headers') this.#readHeader(line);
    }
  }

  fromServer(bytes: Buffer): void {
    for (const line of this.#server.linesIn(bytes)) {
      if (!/^[2-5]\d\d(?:[ -]|$)/.test(line)) throw new Unreadable();
      const isContinued = line[3] === '-';
      if (!isContinued) this.#pending.shift()?.({ text: line, isError: /^[45]/.test(line) });
    }
  }

  /** Nothing needs to wait, because an injected error withholds only the end of a message. */
  holdFrom(): undefined {
    return undefined;
  }

  /** The lines of a login are not commands, but each gets one reply too. */
  #readCommand(line: string): void {
    this.#listener.login?.();
    // A message in chunks has no lines. `mail()` does not offer that extension.
    if (/^BDAT /i.test(line)) throw new Unreadable();
    this.#pending.push(({ isError }) => {
      if (!isError) this.#applyCommand(line);
    });
  }

  #applyCommand(line: string): void {
    if (/^STARTTLS\s*$/i.test(line)) throw new Unreadable('TLS');
    if (/^DATA\s*$/i.test(line)) this.#section = 'headers';
    if (/^MAIL FROM:/i.test(line)) {
      this.#recipients = [];
      this.#messageId = undefined;
    }
    const recipient = /^RCPT TO:\s*<?([^>]*)/i.exec(line)?.[1];
    if (recipient && this.#recipients.length < recipientsMax) this.#recipients.push(recipient);
  }

  #readHeader(line: string): void {
    if (line === '') this.#section = 'body';
    else this.#messageId ??= /^Message-ID:\s*(<[^>]*>)/i.exec(line)?.[1];
  }

  #reportMessage(chunkStart: number): void {
    this.#section = 'commands';
    // The id tells a request's message from one that the idle service sent to the same address.
    const summary = `to ${this.#recipients.join(', ')} ${this.#messageId ?? ''}`.trim();
    const sent = { text: sendText, parameters: [truncateAtWord(summary, lineCharsMax)] };
    this.#pending.push(this.#listener.onRequest(sent, this.#client.offset));
    const { injector } = this.#listener;
    const injection = injector?.decide(chunkStart);
    if (injection === undefined) return;
    // The server discards a message whose end never arrives.
    injector!.requests.replace(chunkStart, Infinity);
    injection.respond();
  }
}

/** Splits one direction of a connection into lines. */
class LineSplitter {
  /** How many bytes have been read. */
  offset = 0;
  #line = '';

  /** Yields the lines that this chunk completes, without their line ends. */
  *linesIn(bytes: Buffer): Generator<string> {
    for (let start = 0; start < bytes.length;) {
      const newline = bytes.indexOf('\n', start);
      const end = newline === -1 ? bytes.length : newline + 1;
      const keptEnd = Math.min(end, start + lineCharsMax - this.#line.length);
      this.#line += bytes.toString('latin1', start, keptEnd);
      this.offset += end - start;
      start = end;
      if (newline === -1) return;
      const line = Buffer.from(this.#line, 'latin1').toString();
      this.#line = '';
      yield line.replace(/\r?\n$/, '');
    }
  }
}
