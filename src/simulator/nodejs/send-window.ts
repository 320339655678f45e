/** TCP flow control: limits how many bytes one end may send before the other has read them. */
import type { StreamSender } from '../network/stream-part.ts';

/** About what Linux buffers for a connection, at both ends together. */
const windowBytes = 2 * 2 ** 20;

export class SendWindow implements StreamSender {
  sentBytes = 0;
  /** Called once, in the receiver's event, when there is room again. */
  onRoom: (() => void) | undefined;
  #readBytes = 0;

  get unreadBytes(): number {
    return this.sentBytes - this.#readBytes;
  }

  get freeBytes(): number {
    return windowBytes - this.unreadBytes;
  }

  /**
   * Records that the receiver has read more. The sender is woken once a third of the window is
   * free.
   */
  wasRead(bytes: number): void {
    this.#readBytes += bytes;
    const { onRoom } = this;
    if (onRoom === undefined || this.freeBytes < windowBytes / 3) return;
    this.onRoom = undefined;
    onRoom();
  }
}
