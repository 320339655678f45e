/** Times datagrams between sockets of this process. No node ever receives one. */
import type { Socket } from 'node:dgram';
import type { Address } from '../../core/seams/system.ts';
import { hostClock, nsPerMs } from '../../core/time.ts';

const idBytes = 4;

export class DatagramProbes {
  readonly #onArrival = new Map<number, () => void>();
  #lastId = 0;

  receiveAt(socket: Socket): void {
    socket.on('message', (bytes) => {
      if (bytes.length >= idBytes) this.#onArrival.get(bytes.readUInt32BE())?.();
    });
  }

  /** See `DatagramLinks.probe`. Rejects if nothing was sent, which must not pass for a loss. */
  async send(
    socket: Socket,
    { host, port }: Address,
    timeoutMs: number,
    bytesMin: number,
  ): Promise<number | undefined> {
    const id = ++this.#lastId;
    const bytes = Buffer.alloc(Math.max(idBytes, bytesMin));
    bytes.writeUInt32BE(id);
    const { promise, resolve, reject } = Promise.withResolvers<number | undefined>();
    const sentNs = hostClock.now();
    this.#onArrival.set(id, () => resolve((hostClock.now() - sentNs) / nsPerMs));
    // After a stall of this process, timers run before the sockets are read.
    const cancel = hostClock.after(timeoutMs * nsPerMs, () => setImmediate(resolve, undefined));
    try {
      socket.send(bytes, port, host, (error) => error && reject(error));
      return await promise;
    } finally {
      cancel();
      this.#onArrival.delete(id);
    }
  }
}
