/**
 * Byte streams over simulated connections, for programs that speak their own protocols. Each write
 * of a program travels as one frame, the unit that the simulated network delivers.
 */
import type { ConnectionEvents, Frame } from '../../../nodes/sdk/network.ts';
import type { Chunk } from '../../wire/taps/tap.ts';

export interface StreamPart extends Frame {
  readonly kind: 'bytes';
  /** Never changed after it is sent. */
  readonly bytes: Uint8Array;
  /** Whether this end sends nothing more, as after a TCP FIN. */
  readonly isLast: boolean;
  /** Whether this end has aborted the connection, as with a TCP RST. */
  readonly isReset?: boolean;
  readonly sender?: StreamSender;
  /** The requests parsed from these bytes. Set on arrival, if dsp parses this connection. */
  chunk?: Chunk;
}

/** Flow control between the two ends. It replaces TCP's acknowledgements, without extra frames. */
export interface StreamSender {
  readonly sentBytes: number;
  /** Reports that the receiving program has read this many more bytes. */
  wasRead(bytes: number): void;
}

export const isStreamPart = (frame: Frame): frame is StreamPart => frame.kind === 'bytes';

/** The events of a stream whose end holds resources of Node.js. */
export interface StreamEvents extends ConnectionEvents {
  /** The process of this end is gone. None of its code may run any more. */
  released(): void;
}

/** Frees what an end of a connection holds, if it holds anything. */
export const release = (events: ConnectionEvents | undefined): void =>
  (events as Partial<StreamEvents> | undefined)?.released?.();
