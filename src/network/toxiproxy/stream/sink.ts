/**
 * The last step of one direction of a proxied connection: it writes to the receiver's socket. The
 * steps before it are stages, each of which applies one toxic (a fault, such as latency).
 *
 * When the stream ends, the socket is closed in both directions, after its last byte was passed to
 * the kernel: Toxiproxy does not support half-closed connections. Room is determined by
 * `writableLength`, not by the result of `write`, because nothing is left to wait for after a write
 * that the kernel accepted immediately.
 */
import type { Socket } from 'node:net';
import type { Chunk } from '../toxics/toxic.ts';
import { fastWriter } from './fast-socket.ts';

/**
 * Receives the bytes of a stage or of the source socket: the next stage, or the sink.
 *
 * It accepts every chunk, immediately and in order. `hasRoom` only advises the sender to pause, so
 * an interrupted stage can always pass on its chunk, even if the receiver does not read.
 */
export interface Outlet {
  /** Accepts the chunk; false if the sender should wait for room before the next. */
  write(chunk: Chunk): boolean;
  hasRoom(): boolean;
  end(): void;
  /** Calls back once, when there is room. */
  onceRoom(callback: () => void): void;
}

export interface Sink extends Outlet {
  /** Like `write`, for bytes directly from the other socket. */
  writeData(data: Buffer): boolean;
}

/** `close` closes the socket; it is called at most once, after the last write. */
export function createSink(socket: Socket, close: () => void): Sink {
  const write = fastWriter(socket);
  let ended = false;
  let roomCallbacks: (() => void)[] = [];
  const hasRoom = (): boolean => socket.writableLength < socket.writableHighWaterMark;

  socket.on('drain', () => {
    const callbacks = roomCallbacks;
    roomCallbacks = [];
    for (const callback of callbacks) callback();
  });

  function writeData(data: Buffer): boolean {
    if (ended || data.length === 0 || !socket.writable) return true;
    write(data);
    return hasRoom();
  }

  return {
    writeData,
    write: (chunk: Chunk) => writeData(chunk.data),
    hasRoom,
    end() {
      if (ended) return;
      ended = true;
      if (socket.writableLength === 0) close();
      // The callback of an empty write runs after all earlier writes.
      else socket.write(Buffer.alloc(0), close);
    },
    onceRoom(callback) {
      if (hasRoom()) callback();
      else roomCallbacks.push(callback);
    },
  };
}
