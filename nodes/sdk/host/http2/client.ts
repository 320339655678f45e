/**
 * The client of one HTTP/2 connection without TLS, for whole requests and whole responses.
 *
 * It exists because `node:http2` limits the rate of a load: it builds a duplex stream for each
 * request, and acknowledges each ping at once (see `pingDelayMs`). Anything unexpected closes the
 * connection, and leaves the outcome of its open requests unknown.
 */
import type { Socket } from 'node:net';
import { messageOf } from '../../../../src/core/errors.ts';
import { SessionError } from '../../../../src/core/model/error-registry.ts';
import {
  encodeHttp2Frame,
  frameContentOf,
  frameFlags,
  frameTypes,
  type Http2Frame,
  Http2FrameReader,
  payloadBytesMax,
  uint31Max,
} from './frames.ts';
import { HeaderBlockDecoder } from './hpack.ts';

export interface Http2Response {
  /** The trailers, or the headers of a response that has none. */
  readonly lastHeaders: ReadonlyMap<string, string> | undefined;
  readonly body: Buffer;
}

interface OpenStream {
  readonly id: number;
  readonly signal: AbortSignal;
  readonly onAbort: () => void;
  readonly resolve: (response: Http2Response) => void;
  readonly reject: (error: SessionError) => void;
  /** The part of the request's body that waits for the server's windows. */
  unsent: Buffer;
  /** The bytes that the server has granted beyond the initial window, minus those sent. */
  windowChange: number;
  lastHeaders: Http2Response['lastHeaders'];
  readonly chunks: Buffer[];
  receivedBytes: number;
}

const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
const settingIds = { enablePush: 2, initialWindowSize: 4 };
const settingBytes = 6;
const defaultWindowBytes = 65_535;
const responseBytesMax = 2 ** 22;
/** So large that no response waits for it. */
const receiveWindowBytes = 2 * responseBytesMax;
/**
 * To estimate the bandwidth, a gRPC server in Go pings at every request unless a ping is still
 * unacknowledged (grpc-go's bdp_estimator.go). Prompt replies would double the messages on a link.
 */
const pingDelayMs = 500;
const noBytes = Buffer.alloc(0);

export class Http2Client {
  readonly #socket: Socket;
  readonly #reader = new Http2FrameReader();
  readonly #decoder = new HeaderBlockDecoder();
  readonly #streams = new Map<number, OpenStream>();
  #nextStreamId = 1;
  #sendWindowBytes = defaultWindowBytes;
  #initialStreamWindowBytes = defaultWindowBytes;
  #bytesSinceWindowUpdate = 0;
  /** A HEADERS frame with its content so far, until its last CONTINUATION. */
  #partialHeaders: Http2Frame | undefined;
  /** The open requests may complete, but no other is sent. */
  #isDraining = false;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('error', ({ message }) => this.close(new SessionError('connection-lost', message)));
    socket.on('end', () => this.close()).on('close', () => this.close());
    const settings = [
      encodeSetting(settingIds.enablePush, 0),
      encodeSetting(settingIds.initialWindowSize, receiveWindowBytes),
    ];
    socket.cork();
    socket.write(preface);
    this.#sendControl(frameTypes.settings, 0, Buffer.concat(settings));
    this.#sendControl(frameTypes.windowUpdate, 0, encodeUint32(receiveWindowBytes));
    socket.uncork();
  }

  get isOpen(): boolean {
    return !this.#isDraining && !this.#socket.destroyed && this.#nextStreamId < uint31Max;
  }

  /** `body` must not be empty. Rejects with a SessionError. Aborting closes the connection. */
  request(headerBlock: Buffer, body: Buffer, signal: AbortSignal): Promise<Http2Response> {
    return new Promise((resolve, reject) => {
      if (signal.aborted || !this.isOpen) throw new SessionError('not-sent');
      const stream: OpenStream = {
        id: this.#nextStreamId,
        signal,
        onAbort: () => this.close(new SessionError('aborted')),
        resolve,
        reject,
        unsent: body,
        windowChange: 0,
        lastHeaders: undefined,
        chunks: [],
        receivedBytes: 0,
      };
      this.#nextStreamId += 2;
      this.#streams.set(stream.id, stream);
      signal.addEventListener('abort', stream.onAbort);
      const headers = encodeHttp2Frame({
        type: frameTypes.headers,
        flags: frameFlags.endHeaders,
        streamId: stream.id,
        payload: headerBlock,
      });
      this.#socket.write(Buffer.concat([headers, ...this.#takeDataFrames(stream)]));
    });
  }

  /** The open requests are rejected with `error`. */
  close(error = new SessionError('connection-lost')): void {
    this.#socket.destroy();
    for (const stream of this.#streams.values()) {
      this.#forget(stream);
      stream.reject(error);
    }
  }

  /** As much of the request's body as the windows allow. */
  #takeDataFrames(stream: OpenStream): Buffer[] {
    const frames: Buffer[] = [];
    for (;;) {
      const { id: streamId, unsent, windowChange } = stream;
      const window = Math.min(this.#sendWindowBytes, this.#initialStreamWindowBytes + windowChange);
      const bytes = Math.min(unsent.length, payloadBytesMax, window);
      if (bytes <= 0) return frames;
      const flags = bytes === unsent.length ? frameFlags.endStream : 0;
      const payload = unsent.subarray(0, bytes);
      frames.push(encodeHttp2Frame({ type: frameTypes.data, flags, streamId, payload }));
      stream.unsent = unsent.subarray(bytes);
      stream.windowChange -= bytes;
      this.#sendWindowBytes -= bytes;
    }
  }

  #resumeSending(): void {
    for (const stream of this.#streams.values())
      for (const frame of this.#takeDataFrames(stream)) this.#socket.write(frame);
  }

  #sendControl(type: number, flags: number, payload: Buffer): void {
    if (!this.#socket.destroyed)
      this.#socket.write(encodeHttp2Frame({ type, flags, streamId: 0, payload }));
  }

  #receive(chunk: Buffer): void {
    try {
      for (const frame of this.#reader.read(chunk)) this.#onFrame(frame);
    } catch (error) {
      this.close(new SessionError('bad-answer', `bad HTTP/2 response: ${messageOf(error)}`));
    }
    // A server that shuts down gracefully waits for this.
    if (this.#isDraining && this.#streams.size === 0) this.close();
  }

  #onFrame(frame: Http2Frame): void {
    if (this.#partialHeaders) return this.#onContinuation(this.#partialHeaders, frame);
    switch (frame.type) {
      case frameTypes.data:
        return this.#onData(frame);
      case frameTypes.headers:
        return this.#onHeaders(frame, frameContentOf(frame), frame.flags);
      case frameTypes.reset:
        if (this.#streams.has(frame.streamId)) this.close();
        return;
      case frameTypes.settings:
        return this.#onSettings(frame);
      case frameTypes.ping:
        return this.#onPing(frame);
      case frameTypes.goAway:
        return this.#onGoAway(frame);
      case frameTypes.windowUpdate:
        return this.#onWindowUpdate(frame);
      default: // The protocol demands that unknown types are ignored.
    }
  }

  #onData(frame: Http2Frame): void {
    this.#bytesSinceWindowUpdate += frame.payload.length;
    if (this.#bytesSinceWindowUpdate >= receiveWindowBytes / 2) {
      this.#sendControl(frameTypes.windowUpdate, 0, encodeUint32(this.#bytesSinceWindowUpdate));
      this.#bytesSinceWindowUpdate = 0;
    }
    const stream = this.#streams.get(frame.streamId);
    if (stream === undefined) return;
    stream.receivedBytes += frame.payload.length;
    if (stream.receivedBytes > responseBytesMax) throw new Error('the body is too long');
    stream.chunks.push(frameContentOf(frame));
    if (frame.flags & frameFlags.endStream) this.#complete(stream);
  }

  #onHeaders(first: Http2Frame, block: Buffer, lastFlags: number): void {
    const isWhole = (lastFlags & frameFlags.endHeaders) !== 0;
    this.#partialHeaders = isWhole ? undefined : { ...first, payload: block };
    if (!isWhole) return;
    const headers = this.#decoder.decode(block);
    const stream = this.#streams.get(first.streamId);
    if (stream === undefined) return;
    stream.lastHeaders = headers;
    if (first.flags & frameFlags.endStream) this.#complete(stream);
  }

  #onContinuation(first: Http2Frame, { type, flags, streamId, payload }: Http2Frame): void {
    if (type !== frameTypes.continuation || streamId !== first.streamId)
      throw new Error('the headers are incomplete');
    if (first.payload.length > responseBytesMax) throw new Error('the headers are too long');
    this.#onHeaders(first, Buffer.concat([first.payload, payload]), flags);
  }

  #onSettings({ flags, payload }: Http2Frame): void {
    if (flags & frameFlags.ack) return;
    for (let offset = 0; offset < payload.length; offset += settingBytes)
      if (payload.readUInt16BE(offset) === settingIds.initialWindowSize)
        this.#initialStreamWindowBytes = payload.readUInt32BE(offset + 2);
    this.#sendControl(frameTypes.settings, frameFlags.ack, noBytes);
    this.#resumeSending();
  }

  #onPing({ flags, payload }: Http2Frame): void {
    if (flags & frameFlags.ack) return;
    const acknowledge = (): void => this.#sendControl(frameTypes.ping, frameFlags.ack, payload);
    setTimeout(acknowledge, pingDelayMs).unref();
  }

  #onGoAway({ payload }: Http2Frame): void {
    this.#isDraining = true;
    const lastServedId = payload.readUInt32BE(0) & uint31Max;
    if (this.#streams.keys().some((id) => id > lastServedId)) this.close();
  }

  #onWindowUpdate({ streamId, payload }: Http2Frame): void {
    const bytes = payload.readUInt32BE(0) & uint31Max;
    const stream = this.#streams.get(streamId);
    if (streamId === 0) this.#sendWindowBytes += bytes;
    else if (stream !== undefined) stream.windowChange += bytes;
    this.#resumeSending();
  }

  #complete(stream: OpenStream): void {
    // A request that was refused before its end would stay open at the server.
    if (stream.unsent.length > 0) this.#isDraining = true;
    this.#forget(stream);
    stream.resolve({ lastHeaders: stream.lastHeaders, body: Buffer.concat(stream.chunks) });
  }

  #forget({ id, signal, onAbort }: OpenStream): void {
    this.#streams.delete(id);
    signal.removeEventListener('abort', onAbort);
  }
}

const encodeSetting = (id: number, value: number): Buffer =>
  Buffer.concat([Buffer.of(0, id), encodeUint32(value)]);

function encodeUint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
