import { describe, expect, test } from 'vitest';
import type { Connection, Frame } from '../sdk/network.ts';
import { readRequest, serveRequests, type FrameFields } from './request-server.ts';
import type { ClientReply, ClientRequest } from './requests.ts';

/** The only call of this system. */
const readEcho = ({ call, text }: FrameFields) =>
  call === 'echo' && typeof text === 'string' ? { call, text } : undefined;

const frame = (fields: object): Frame =>
  ({ kind: 'request', id: 7, client: 'c', call: 'echo', text: 'a', ...fields }) as Frame;

describe('a request', () => {
  test('has the name that its client gave it, and the call, and nothing else', () => {
    expect(readRequest(frame({ number: 9, extra: 1 }), readEcho)).toEqual({
      client: 'c',
      number: 7,
      call: 'echo',
      text: 'a',
    });
  });

  test.each([
    ['a call that the system does not offer', { call: 'drop' }],
    ['no client', { client: undefined }],
    ['a client whose name is too long', { client: 'c'.repeat(1025) }],
    ['no id', { id: undefined }],
    ['an id that is not a whole number', { id: 1.5 }],
  ])('is not read from a frame with %s', (_, fields) => {
    expect(readRequest(frame(fields), readEcho)).toBeUndefined();
  });
});

describe("a client's connection", () => {
  function served() {
    const sent: Frame[] = [];
    const replies: ((reply: ClientReply) => void)[] = [];
    let isOpen = true;
    const connection: Connection = {
      send: (one) => sent.push(one) > 0,
      close: () => void (isOpen = false),
    };
    const serve = (_: ClientRequest, reply: (reply: ClientReply) => void): void =>
      void replies.push(reply);
    const events = serveRequests(connection, frame({ id: 1 }), readEcho, serve);
    return { sent, replies, events, isOpen: () => isOpen };
  }

  test('gets each reply with the id of its request, in whatever order they come', () => {
    const { sent, replies, events } = served();
    events.frame(frame({ id: 2 }));
    replies[1]!({ ok: true, value: 'b' });
    replies[0]!({ ok: false, code: 'timeout' });
    expect(sent).toEqual([
      { kind: 'answer', id: 2, ok: true, value: 'b' },
      { kind: 'answer', id: 1, ok: false, code: 'timeout' },
    ]);
  });

  test('gets an error for a bad request, and stays open', () => {
    const { sent, replies, events, isOpen } = served();
    events.frame(frame({ id: 2, call: 'drop' }));
    expect(sent).toEqual([{ kind: 'answer', id: 2, ok: false, code: 'bad-request' }]);
    expect(replies.length).toBe(1);
    expect(isOpen()).toBe(true);
  });

  test('is closed where a bad request has no id to reply to', () => {
    const { sent, events, isOpen } = served();
    events.frame(frame({ id: undefined }));
    expect(sent).toEqual([]);
    expect(isOpen()).toBe(false);
  });
});
