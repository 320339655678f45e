/** Reads commands and their replies from the protocol of Redis, RESP2 and RESP3. */
import { type Listener, type Reader, type Result, Unread, valueText } from './reader.ts';
import { hidden, isSensitive, safeValue } from './secrets.ts';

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

export class RedisReader implements Reader {
  readonly #listener: Listener;
  readonly #secrets: readonly string[];
  readonly #client = new Unread();
  readonly #server = new Unread();
  readonly #pending: { readonly finish: (result: Result) => void; hides: boolean }[] = [];
  /** After SUBSCRIBE or MONITOR, what the server sends is not a reply to the next command. */
  #isSubscribed = false;
  /** The reply to EXEC has those of the queued commands. */
  #hasQueuedSecret = false;

  constructor(listener: Listener, secrets: readonly string[]) {
    this.#listener = listener;
    this.#secrets = secrets;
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
      const { finish, hides } = this.#pending.shift() ?? {};
      const isError = '-!'.includes(value.type);
      const isShown = isError || value.type === '+' || !hides;
      finish?.({ text: isShown ? this.#textOf(value, 0) : hidden, isError });
    }
  }

  #command([first, ...rest]: readonly (Buffer | undefined)[]): void {
    const name = first!.toString().slice(0, 40).toUpperCase();
    const values = rest.map(valueText);
    const firstSecret = withPasswords.test(name) ? 0 : values.findIndex(isSensitive);
    const shown = values.slice(0, argumentsMax).map((value, index) => {
      const isHidden = firstSecret !== -1 && index >= firstSecret;
      return isHidden ? hidden : safeValue(value, this.#secrets).replace(/^'([\w:./{}-]+)'$/, '$1');
    });
    const text = [name, ...shown, ...(values.length > argumentsMax ? ['…'] : [])].join(' ');
    const sent = { text, parameters: [], isSensitive: false };
    const hides = firstSecret !== -1 || (name === 'EXEC' && this.#hasQueuedSecret);
    this.#hasQueuedSecret = name !== 'MULTI' && (this.#hasQueuedSecret || hides);
    this.#pending.push({ finish: this.#listener.began(sent, this.#client.offset), hides });
    this.#isSubscribed = /^([PS]?SUBSCRIBE|MONITOR)$/.test(name);
  }

  #textOf({ type, bytes, items }: Value, depth: number): string {
    if (items === undefined) {
      if (bytes === undefined) return 'nil';
      return safeValue('$='.includes(type) ? valueText(bytes) : bytes.toString(), this.#secrets);
    }
    if (depth === 3) return '[…]';
    const shown = items.slice(0, itemsMax).map((item) => this.#textOf(item, depth + 1));
    // The value of a hash's field follows its name.
    const safe = shown.map((text, index) => (shown[index - 1] === hidden ? hidden : text));
    return `[${[...safe, ...(items.length > itemsMax ? ['…'] : [])].join(', ')}]`;
  }
}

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
