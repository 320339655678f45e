/** Reads and writes the frames of HTTP/2 (RFC 9113, sections 4 and 6). */

export const frameTypes = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

export const frameFlags = { ack: 1, endStream: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

/** The size that every peer accepts, and that none exceeds unless it is allowed to. */
export const payloadBytesMax = 2 ** 14;
export const uint31Max = 2 ** 31 - 1;

export interface Http2Frame {
  readonly type: number;
  readonly flags: number;
  /** 0 for the connection as a whole. */
  readonly streamId: number;
  readonly payload: Buffer;
}

const headerBytes = 9;
const priorityBytes = 5;

export function encodeHttp2Frame({ type, flags, streamId, payload }: Http2Frame): Buffer {
  const bytes = Buffer.allocUnsafe(headerBytes + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes[3] = type;
  bytes[4] = flags;
  bytes.writeUInt32BE(streamId, 5);
  bytes.set(payload, headerBytes);
  return bytes;
}

export class Http2FrameReader {
  #partial: Buffer | undefined;

  /** Returns the frames that the chunk completes. Throws if the data is not HTTP/2. */
  read(chunk: Buffer): Http2Frame[] {
    const bytes = this.#partial ? Buffer.concat([this.#partial, chunk]) : chunk;
    const frames: Http2Frame[] = [];
    let offset = 0;
    while (offset + headerBytes <= bytes.length) {
      const length = bytes.readUIntBE(offset, 3);
      if (length > payloadBytesMax) throw new Error('a frame is too long');
      const end = offset + headerBytes + length;
      if (end > bytes.length) break;
      frames.push({
        type: bytes[offset + 3]!,
        flags: bytes[offset + 4]!,
        streamId: bytes.readUInt32BE(offset + 5) & uint31Max,
        payload: bytes.subarray(offset + headerBytes, end),
      });
      offset = end;
    }
    this.#partial = offset < bytes.length ? bytes.subarray(offset) : undefined;
    return frames;
  }
}

/** The payload of a DATA or HEADERS frame, without its padding and priority. */
export function frameContentOf({ type, flags, payload }: Http2Frame): Buffer {
  const isPadded = (flags & frameFlags.padded) !== 0;
  const hasPriority = type === frameTypes.headers && (flags & frameFlags.priority) !== 0;
  if (!isPadded && !hasPriority) return payload;
  const start = (isPadded ? 1 : 0) + (hasPriority ? priorityBytes : 0);
  const end = payload.length - (isPadded ? payload.readUInt8(0) : 0);
  if (end < start) throw new Error('a frame is shorter than its padding');
  return payload.subarray(start, end);
}
