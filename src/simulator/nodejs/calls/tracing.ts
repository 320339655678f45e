/**
 * Follows actions (the operations of the test's clients) through the sockets of simulated programs.
 * Both ends of a connection report their reads and writes to one `Conversation`, and run their
 * handlers in an async context (`causes`) that names the current action.
 *
 * This module only observes: it schedules nothing, and outside of `traceCalls` each function
 * returns at once.
 */
import type { EventEmitter } from 'node:events';
import type { DialEvents, Frame } from '../../../../nodes/sdk/network.ts';
import { clientsHost, type Link } from '../../../core/model/ids.ts';
import type { NetworkConnection } from '../../network/medium.ts';
import { isStreamPart, type StreamEvents } from '../../network/stream-part.ts';
import { type Cause, causes, framesOnStack } from './cause.ts';
import { Conversation, type Reply, type Writer } from './conversation.ts';

/** The hooks that a simulated socket calls while it is traced. */
export interface SocketWatch {
  /** Wraps a socket's event handlers so that they run in the context of the right action. */
  around<Events extends StreamEvents & Partial<DialEvents>>(events: Events): Events;
  wrote(bytes: Buffer): void;
  dialled?(connection: NetworkConnection): void;
  destroyed?(): void;
}

const lengthOf = (frame: Frame): number => (isStreamPart(frame) ? frame.bytes.length : 0);

/** Watches an outgoing socket. Undefined unless calls are traced. */
export function watchDialled(host: string): SocketWatch | undefined {
  const tracer = causes.getStore()?.tracer;
  if (tracer === undefined) return undefined;
  let conversation: Conversation | undefined;
  // The owner of the latest write. Data that completes no call, such as the reply to a login or a
  // `PREPARE`, is handled on behalf of this writer.
  let lastWriter = currentWriter();
  /** Runs an event handler for the action that sent the request. Clients keep their context. */
  const handle = (handling: Reply | undefined, run: () => void): void => {
    const { action, frames } = handling?.calls[0]!.writer ?? lastWriter;
    if (host === clientsHost) run();
    else causes.run({ tracer, action, frames, handling }, run);
  };
  return {
    dialled(connection) {
      const { process, link, diallerPort } = connection;
      // dsp's link probes are not traced. The port may still map to an earlier connection.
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
        // A frame without bytes ends or resets the stream.
        const reply = length > 0 ? conversation?.received(length) : conversation?.closed();
        handle(reply, () => events.frame(frame));
      },
      closed: (reason: string) => handle(conversation?.closed(), () => events.closed(reason)),
    }),
    wrote(bytes) {
      if (conversation === undefined) return;
      lastWriter = host === clientsHost ? {} : currentWriter();
      conversation.sent(bytes, lastWriter);
    },
  };
}

/** The action and frames of the running code. Frames on the stack win over inherited ones. */
function currentWriter(): Writer {
  const cause = causes.getStore();
  const frames = cause && framesOnStack(cause);
  return {
    action: cause?.action,
    frames: frames ?? cause?.frames,
    isOnStack: frames !== undefined,
  };
}

/** For each accepted socket, a function that returns the cause of the request that it reads. */
const causeOfSocket = new WeakMap<object, () => Cause>();

/** Watches an accepted socket. Its handlers run for the action whose request it is reading. */
export function watchAccepted(socket: object, diallerPort: number): SocketWatch | undefined {
  const tracer = causes.getStore()?.tracer;
  if (tracer === undefined) return undefined;
  const conversation = tracer.conversations.get(diallerPort);
  const cause = (): Cause => ({ tracer, action: conversation?.serving });
  causeOfSocket.set(socket, cause);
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

/**
 * Enters the context of a request's action. This is needed because Node's HTTP parser calls back in
 * the context of the connection.
 */
export function enterRequest(request: EventEmitter & { readonly socket: object }): void {
  const cause = causeOfSocket.get(request.socket)?.();
  if (cause === undefined) return;
  causes.enterWith(cause);
  // Frameworks replace a request's prototype, so its method is looked up at each call.
  const emit = (event: string, ...args: unknown[]): unknown =>
    causes.run(cause, () =>
      (Object.getPrototypeOf(request) as EventEmitter).emit.call(request, event, ...args),
    );
  Object.defineProperty(request, 'emit', { value: emit, configurable: true, writable: true });
}
