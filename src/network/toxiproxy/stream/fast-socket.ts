/**
 * Reads and writes of sockets that bypass Node's streams, which allocate 64 KB for every read, and
 * a request and a callback for every write.
 *
 * Node has no public way to set `onread` on an accepted socket, or to get a socket's descriptor.
 * Both need its private handle; a socket without one works through the streams.
 */
import { writeSync } from 'node:fs';
import { type OnReadOpts, Socket } from 'node:net';

/** Shared by all sockets: each read is copied out before the next. */
const readBuffer = Buffer.allocUnsafeSlow(65_536);
const handleKey = '_handle';

/**
 * Creates a socket with `create`, which must pass on the `onread` option. The socket emits `data`
 * as usual, but buffers nothing: pause it until it has a listener.
 */
export function withFastReads(create: (onread: OnReadOpts) => Socket): Socket {
  const socket = create({
    buffer: readBuffer,
    callback(bytes) {
      const data = Buffer.allocUnsafe(bytes);
      readBuffer.copy(data, 0, 0, bytes);
      socket.emit('data', data);
      return true;
    },
  });
  return socket;
}

/** Replaces a socket that was accepted paused by a paused one with fast reads. */
export function adopt(accepted: Socket): Socket {
  const handle = handleOf(accepted);
  if (handle === undefined) return accepted;
  // Move the handle from the accepted socket to a new one, which can be given `onread`.
  Reflect.set(accepted, handleKey, null);
  const options: object = { handle, allowHalfOpen: true, pauseOnCreate: true };
  const socket = withFastReads((onread) => new Socket({ ...options, onread }));
  // The server counts the accepted socket as open until it is destroyed.
  return socket.once('close', () => accepted.destroy());
}

/**
 * Returns a function like `socket.write` that writes directly to the descriptor while nothing is
 * queued. Call it only while the socket is writable, because descriptors are reused.
 */
export function fastWriter(socket: Socket): (data: Buffer) => void {
  const fd = handleOf(socket)?.fd ?? -1;
  return (data) => {
    const written = fd >= 0 && socket.writableLength === 0 ? tryWrite(fd, data) : 0;
    if (written < data.length) socket.write(data.subarray(written));
  };
}

function tryWrite(fd: number, data: Buffer): number {
  try {
    return writeSync(fd, data, 0, data.length);
  } catch {
    // The kernel's buffer is full or the connection is broken. The stream handles both.
    return 0;
  }
}

const handleOf = (socket: Socket): { readonly fd?: number } | undefined =>
  (Reflect.get(socket, handleKey) as { readonly fd?: number } | null) ?? undefined;
