/**
 * Follows actions through the sockets of simulated programs. It only observes: it schedules
 * nothing, and outside of `traceCalls` each function returns at once.
 */
import type { EventEmitter } from 'node:events';
import type { DialEvents, Frame } from '../../../../nodes/sdk/network.ts';
import { clientsHost, type Link } from '../../../core/model/ids.ts';
import type { NetworkConnection } from '../../network/medium.ts';
import { isStreamPart, type StreamEvents } from '../../network/stream-part.ts';
import { type Cause, causes, framesOnStack } from './cause.ts';
import { Conversation, type Reply, type Writer } from './conversation.ts';

export interface SocketWatch {
  /** The same events, run in the context of the action that they belong to. */
  around<Events extends StreamEvents & Partial<DialEvents>>(events: Events): Events;
  wrote(bytes: Buffer): void;
  dialled?(connection: NetworkConnection): void;
  destroyed?(): void;
}

const lengthOf = (frame: Frame): number => (isStreamPart(frame) ? frame.bytes.length : 0);

/** For a socket that connects. */
export function watchDialled(host: string): SocketWatch | undefined {
  const tracer = causes.getStore()?.tracer;
  if (tracer === undefined) return undefined;
  let conversation: Conversation | undefined;
  // The replies to a login or a `PREPARE` end no call, and continue the work of the last writer.
  let last = writerNow();
  const handle = (handling: Reply | undefined, run: () => void): void => {
    const { action, frames } = handling?.calls[0]!.writer ?? last;
    if (host === clientsHost) run();
    else causes.run({ tracer, action, frames, handling }, run);
  };
  return {
    dialled(connection) {
      const { process, link, diallerPort } = connection;
      if (process.isProbe) return void tracer.conversations.delete(diallerPort);
      conversation = new Conversation(tracer, { from: link.from, to: link.to } as Link);
      connection.onTapped = conversation.tapped.bind(conversation);
      tracer.conversations.set(diallerPort, conversation);
    },
    around: (events) => ({
      ...events,
      opened: () => handle(undefined, () => events.opened!()),
      frame(frame: Frame) {
        const length = lengthOf(frame);
        const reply = length > 0 ? conversation?.received(length) : conversation?.closed();
        handle(reply, () => events.frame(frame));
      },
      closed: (why: string) => handle(conversation?.closed(), () => events.closed(why)),
    }),
    wrote: (bytes) => conversation?.sent(bytes, (last = host === clientsHost ? {} : writerNow())),
  };
}

function writerNow(): Writer {
  const cause = causes.getStore();
  const frames = cause && framesOnStack(cause);
  return {
    action: cause?.action,
    frames: frames ?? cause?.frames,
    isOnStack: frames !== undefined,
  };
}

const served = new WeakMap<object, () => Cause>();

/** For a socket that a server has accepted: it works for the action whose request it reads. */
export function watchAccepted(socket: object, diallerPort: number): SocketWatch | undefined {
  const tracer = causes.getStore()?.tracer;
  if (tracer === undefined) return undefined;
  const conversation = tracer.conversations.get(diallerPort);
  const cause = (): Cause => ({ tracer, action: conversation?.serving });
  served.set(socket, cause);
  return {
    around: (events) => ({
      ...events,
      frame(frame: Frame) {
        conversation?.arrived(lengthOf(frame));
        causes.run(cause(), () => events.frame(frame));
      },
    }),
    wrote: (bytes) => void conversation?.answered(bytes),
    destroyed: () => conversation?.tap.close(),
  };
}

/** Node's HTTP parser calls back in the context of the connection, not in that of a request. */
export function enterRequest(request: EventEmitter & { readonly socket: object }): void {
  const cause = served.get(request.socket)?.();
  if (cause === undefined) return;
  causes.enterWith(cause);
  // Frameworks replace a request's prototype, so its method is looked up at each call.
  const emit = (event: string, ...given: unknown[]): unknown =>
    causes.run(cause, () =>
      (Object.getPrototypeOf(request) as EventEmitter).emit.call(request, event, ...given),
    );
  Object.defineProperty(request, 'emit', { value: emit, configurable: true, writable: true });
}
