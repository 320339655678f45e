/**
 * Follows actions through the sockets of simulated programs. It only observes: it schedules
 * nothing, and outside of `traceCalls` each function returns at once.
 */
import type { EventEmitter } from 'node:events';
import type { DialEvents, Frame } from '../../../../nodes/sdk/network.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { requestDescriber } from '../../../network/relay/describe-request.ts';
import { requestWords } from '../../network/call-words.ts';
import { isStreamPart, type StreamEvents } from '../../network/stream-part.ts';
import { type Cause, causes, placeOnStack, type Tracer } from './cause.ts';
import { Conversation, type TracedCall } from './conversation.ts';

export interface SocketWatch {
  /** The same events, run in the context of the action that they belong to. */
  around<Events extends StreamEvents & Partial<DialEvents>>(events: Events): Events;
  wrote(bytes: Buffer): void;
  destroyed(): void;
}

const lengthOf = (frame: Frame): number => (isStreamPart(frame) ? frame.bytes.length : 0);

/** For a socket that connects. Its port is known only after this call. */
export function watchDialled(
  from: string,
  to: string,
  port: () => number,
): SocketWatch | undefined {
  const dialling = causeNow();
  if (dialling === undefined) return undefined;
  const { tracer } = dialling;
  const conversation = new Conversation();
  const describe = requestDescriber();
  let [isOpen, isHttp] = [false, false];
  const handle = (call: TracedCall | undefined, isOnlyOne: boolean, run: () => void): void => {
    const handling = call && isOnlyOne ? { call, atNs: tracer.nowNs() } : undefined;
    if (from === clientsHost) run();
    else causes.run({ tracer, action: call?.action, place: call?.place, handling }, run);
  };
  return {
    around: (events) => ({
      ...events,
      opened() {
        isOpen = true;
        tracer.conversations.set(port(), conversation);
        causes.run(dialling, () => events.opened!());
      },
      frame(frame: Frame) {
        const isOnlyOne = conversation.waiting.length <= 1;
        conversation.received(lengthOf(frame), tracer.nowNs());
        handle(conversation.replied, isOnlyOne, () => events.frame(frame));
      },
      closed(why: string) {
        if (!isOpen) conversation.sent(0, newCall(dialling, from, to, 'connect'));
        conversation.ended(isOpen ? (why === 'reset' ? why : 'closed') : 'refused', tracer.nowNs());
        const { waiting } = conversation;
        handle(waiting[0], waiting.length === 1, () => events.closed(why));
      },
    }),
    wrote(bytes) {
      // HTTP has one request at a time, whose body may be written later than its head.
      if (isHttp && conversation.waiting.length > 0) return conversation.sent(bytes.length);
      isHttp = /^[A-Z]+ \S+ HTTP\/1\.\d\r\n/.test(headOf(bytes));
      const cause = from === clientsHost ? { tracer, action: actionIn(bytes) } : causes.getStore();
      conversation.sent(
        bytes.length,
        newCall(cause ?? { tracer }, from, to, requestWords(bytes, describe)),
      );
    },
    destroyed: () => conversation.ended('abandoned', tracer.nowNs()),
  };
}

function causeNow(): Cause | undefined {
  const cause = causes.getStore();
  return cause && { ...cause, place: placeOnStack(cause) ?? cause.place, handling: undefined };
}

function newCall(cause: Cause, from: string, to: string, request: string): TracedCall {
  const { tracer, action } = cause;
  const onStack = from === clientsHost ? undefined : placeOnStack(cause);
  const call: TracedCall = {
    action,
    from,
    to,
    request,
    place: onStack ?? cause.place,
    isPlaceSure: onStack !== undefined,
    sentNs: tracer.nowNs(),
    end: 'open',
    promises: tracer.promises,
  };
  if (action !== undefined && tracer.wanted.has(action)) tracer.calls.add(call);
  return call;
}

const headOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.subarray(0, 8192)).toString('latin1');

function actionIn(bytes: Uint8Array): number | undefined {
  const id = /\r\nx-dsp-action: *(\d+)\r\n/i.exec(headOf(bytes))?.[1];
  return id === undefined ? undefined : Number(id);
}

const served = new WeakMap<object, () => Cause>();

/** For a socket that a server has accepted: it works for the action whose request it reads. */
export function watchAccepted(socket: object, diallerPort: number): SocketWatch | undefined {
  const tracer = causes.getStore()?.tracer;
  if (tracer === undefined) return undefined;
  // The dialling end may be paused, and not know yet that its connection is open.
  let found: Conversation | undefined;
  const conversation = () => (found ??= takeConversation(tracer, diallerPort));
  const cause = (): Cause => ({ tracer, action: found?.serving?.action });
  served.set(socket, cause);
  return {
    around: (events) => ({
      ...events,
      frame(frame: Frame) {
        conversation()?.arrived(lengthOf(frame), tracer.nowNs());
        causes.run(cause(), () => events.frame(frame));
      },
    }),
    wrote: (bytes) => conversation()?.answered(bytes, tracer.nowNs()),
    destroyed() {},
  };
}

export function takeConversation(
  { conversations }: Tracer,
  port: number,
): Conversation | undefined {
  const conversation = conversations.get(port);
  conversations.delete(port);
  return conversation;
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
