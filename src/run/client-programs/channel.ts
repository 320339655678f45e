/** The seam between a session and the process that serves it, alone or among other sessions. */
import type { CallReturnType } from '../../core/seams/calls.ts';
import type { Result } from './protocol.ts';

export interface SessionChannel {
  /** `fields` is JSON without its braces. `onResult` is never called if the process ends first. */
  send(
    call: string,
    fields: string,
    onResult: (result: Result) => void,
    returns?: CallReturnType,
  ): void;
  /** Ends the session, which may be in the middle of a call. */
  release(): void;
}

export type ChannelWaiter = (channel: SessionChannel) => void;

export interface ChannelSource {
  /** Resolves once every client can open a session. */
  readonly ready: Promise<void>;
  /** How many more sessions would be served without delay. */
  readonly idleCount: number;
  /** Passes a channel to `waiter`, synchronously if one is free. Returns a cancel function. */
  acquire(waiter: ChannelWaiter): () => void;
}
