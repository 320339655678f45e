/** Implements a socket's `onread` option: data goes into the program's buffer, not the stream. */
import type { OnReadOpts } from 'node:net';
import type { Duplex } from 'node:stream';

/**
 * Replaces the socket's `push`, `pause` and `resume`, so that data goes to `onread.callback`. As in
 * Node.js, the callback pauses the socket by returning false.
 */
export function readInto(socket: Duplex, onread: OnReadOpts): void {
  const { buffer } = onread;
  const push = socket.push.bind(socket);
  const pause = socket.pause.bind(socket);
  const resume = socket.resume.bind(socket);
  /** Data that has not been delivered yet. Null marks the end of the stream. */
  const unread: (Buffer | null)[] = [];
  let isPaused = false;
  const deliver = (): void => {
    while (!isPaused && unread.length > 0 && !socket.destroyed) {
      const bytes = unread.shift()!;
      if (bytes === null) return void push(null);
      const target = typeof buffer === 'function' ? buffer() : buffer;
      const count = bytes.copy(target);
      if (count < bytes.length) unread.unshift(bytes.subarray(count));
      const result: unknown = onread.callback.call(socket, count, target);
      if (result === false) isPaused = true;
    }
  };
  socket.push = (bytes: Buffer | null) => {
    unread.push(bytes);
    deliver();
    return unread.length === 0;
  };
  socket.pause = () => {
    isPaused = true;
    return pause();
  };
  socket.resume = () => {
    isPaused = false;
    process.nextTick(() => {
      deliver();
      // Tells the socket that it may deliver more. `read(0)` lets the stream emit a pending `end`.
      if (unread.length === 0) socket._read(0);
      socket.read(0);
    });
    return resume();
  };
}
