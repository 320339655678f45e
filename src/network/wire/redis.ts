/** Reads commands and their replies from the protocol of Redis, RESP2 and RESP3. */
import { redactor } from '../../core/redaction/current.ts';
import { strictest, type Secrecy } from '../../core/redaction/names.ts';
import { type Listener, type ProtocolReader, type Result, Unread, valueText } from './reader.ts';

interface Value {
  /** The first byte, such as `*`. */
  readonly type: string;
  /** Absent for a null, and for a collection. */
  readonly bytes?: Buffer;
  readonly items?: readonly Value[];
}

/** Any argument of these may be a password. */
const withPasswords = /^(AUTH|HELLO|MIGRATE|ACL|CONFIG|SENTINEL)$/;
const [argumentsMax, itemsMax] = [24, 8];

export class RedisReader implements ProtocolReader {
  readonly #listener: Listener;
  readonly #client = new Unread();
  readonly #server = new Unread();
  readonly #pending: { readonly finish: (result: Result) => void; secrecy: Secrecy }[] = [];
  /** After SUBSCRIBE or MONITOR, what the server sends is not a reply to the next command. */
  #isSubscribed = false;
  /** The reply to EXEC has those of the queued commands. */
  #queuedSecrecy: Secrecy;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  fromClient(bytes: Uint8Array): void {
    this.#client.add(bytes);
    for (const { items, bytes: line } of valuesIn(this.#client)) {
      const words = items?.map((item) => item.bytes) ?? line!.toString().split(' ').map(toBuffer);
      if (!this.#isSubscribed && words[0]?.length) this.#command(words);
    }
  }

  fromServer(bytes: Uint8Array): void {
    this.#server.add(bytes);
    for (const value of valuesIn(this.#server)) {
      // A push or an attribute comes beside the replies.
      if ('>|'.includes(value.type) && !this.#isSubscribed) continue;
      const { finish, secrecy } = this.#pending.shift() ?? {};
      const isError = '-!'.includes(value.type);
      finish?.({ text: this.#textOf(value, 0, secrecy), isError });
    }
  }

  #command([first, ...rest]: readonly (Buffer | undefined)[]): void {
    const name = first!.toString().slice(0, 40).toUpperCase();
    const values = rest.map(valueText);
    const ofAll = withPasswords.test(name) ? 'always' : undefined;
    const named = values.map(secrecyOf);
    const shown = values.slice(0, argumentsMax).map((value, index) =>
      redactor()
        // A value belongs to the field before it, or to the command's key.
        .literal(value, ofAll ?? (index === 0 ? undefined : (named[index - 1] ?? named[0])))
        .replace(/^'([\w:./{}[\]-]+)'$/, '$1'),
    );
    const text = [name, ...shown, ...(values.length > argumentsMax ? ['…'] : [])].join(' ');
    const sent = { text, parameters: [] };
    const secrecy = name === 'EXEC' ? this.#queuedSecrecy : strictest([ofAll, ...named]);
    this.#queuedSecrecy = name === 'MULTI' ? undefined : strictest([this.#queuedSecrecy, secrecy]);
    this.#pending.push({ finish: this.#listener.began(sent, this.#client.offset), secrecy });
    this.#isSubscribed = /^([PS]?SUBSCRIBE|MONITOR)$/.test(name);
  }

  #textOf({ type, bytes, items }: Value, depth: number, secrecy: Secrecy): string {
    if (items === undefined) {
      if (bytes === undefined) return 'nil';
      return '$='.includes(type)
        ? redactor().literal(valueText(bytes), secrecy)
        : redactor().text(bytes.toString());
    }
    if (depth === 3) return '[…]';
    const shown = items.slice(0, itemsMax).map((item, index) =>
      // The value of a hash's field follows its name.
      this.#textOf(item, depth + 1, secrecyOf(valueText(items[index - 1]?.bytes)) ?? secrecy),
    );
    return `[${[...shown, ...(items.length > itemsMax ? ['…'] : [])].join(', ')}]`;
  }
}

/** Any part of a key may name its content, as in `password:7`. */
const secrecyOf = (key: string): Secrecy =>
  /[\s"]/.test(key)
    ? undefined
    : strictest(key.split(':').map((part) => redactor().names.secrecyOf(part)));

const toBuffer = (text: string): Buffer => Buffer.from(text);

function* valuesIn(unread: Unread): Generator<Value> {
  for (let found; (found = valueAt(unread.bytes, 0)) !== undefined;) {
    unread.take(found.end);
    yield found.value;
  }
}

/** Undefined if it has not arrived whole. A line without a known type is an inline command. */
function valueAt(all: Buffer, start: number): { value: Value; end: number } | undefined {
  const lineEnd = all.indexOf('\r\n', start);
  if (lineEnd === -1) return undefined;
  const type = String.fromCodePoint(all[start]!);
  let end = lineEnd + 2;
  const line = all.subarray('+-:,#(_$=!*%~>|'.includes(type) ? start + 1 : start, lineEnd);
  if (!'_$=!*%~>|'.includes(type)) return { value: { type, bytes: line }, end };
  const length = type === '_' ? -1 : Number(line.toString());
  if (!Number.isInteger(length)) throw new RangeError('a length is not a number');
  if (length < 0) return { value: { type }, end };
  if ('$=!'.includes(type)) {
    const value = { type, bytes: all.subarray(end, end + length) };
    return end + length + 2 > all.length ? undefined : { value, end: end + length + 2 };
  }
  const items: Value[] = [];
  while (items.length < length * ('%|'.includes(type) ? 2 : 1)) {
    const item = valueAt(all, end);
    if (item === undefined) return undefined;
    items.push(item.value);
    ({ end } = item);
  }
  return { value: { type, items }, end };
}
