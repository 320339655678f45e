/** What the readers of the wire protocols have in common. */
import type { Sent } from '../../core/wire/exchange.ts';

export type { Sent };

export interface Result {
  readonly text: string;
  readonly isError?: boolean;
  /** The session that the server names as the holder of the lock, in a deadlock. */
  readonly blockedBy?: number | undefined;
}

export interface Listener {
  /** `endOffset`: where it ends in the client's bytes. The returned function takes its result. */
  began(sent: Sent, endOffset: number): (result: Result) => void;
  /** The server's number for this connection. */
  identified(session: number): void;
}

/** Reads both directions of one connection, in any chunks. Throws on unreadable bytes. */
export interface Reader {
  fromClient(bytes: Uint8Array): void;
  fromServer(bytes: Uint8Array): void;
}

/** The unread bytes of one direction. */
export class Unread {
  bytes: Buffer = Buffer.alloc(0);
  /** How many were taken before them. */
  offset = 0;

  add(more: Uint8Array): void {
    this.bytes = Buffer.concat([this.bytes, more]);
  }

  /** Undefined if fewer have arrived. */
  take(length: number): Buffer | undefined {
    if (this.bytes.length < length) return undefined;
    const taken = this.bytes.subarray(0, length);
    this.bytes = this.bytes.subarray(length);
    this.offset += length;
    return taken;
  }
}

const valueCharsMax = 100;

/** Numbers as they are, other text in quotes, and binary data by its size. */
export function valueText(bytes: Buffer | undefined): string {
  if (bytes === undefined) return 'NULL';
  const text = bytes.toString('utf8', 0, 8 * valueCharsMax);
  if (/^-?\d{1,40}(\.\d{1,40})?$/.test(text)) return text;
  // oxlint-disable-next-line no-control-regex -- these are what makes a text binary
  if (/[\u0000-\u0008\u000e-\u001f]|\ufffd./.test(text)) return `(${bytes.length} bytes)`;
  const start = text.slice(0, valueCharsMax).toWellFormed();
  return `'${start}${text.length > valueCharsMax ? '…' : ''}'`;
}
