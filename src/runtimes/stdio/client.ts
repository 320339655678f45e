/** A client of one Maelstrom node. It sends one request at a time, and validates the response. */
import type { DspError } from '../../core/errors.ts';
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import type { MessageBody, MessageCalls, ResponseFields } from '../../core/seams/stdio.ts';
import { exactBody, type Message, createMessage, protocolError } from './message.ts';
import type { MessageNetwork } from './network.ts';

export interface MessageClient extends MessageCalls {
  readonly name: string;
  readonly isOpen: true;
  close(): void;
}

interface Pending {
  readonly id: number;
  readonly type: string;
  readonly fields: ResponseFields;
  readonly resolve: (response: MessageBody) => void;
}

/** After a protocol error, the request stays pending until its signal aborts. */
export function messageClient(
  network: MessageNetwork,
  node: NodeId,
  onProtocolError: (error: DspError) => void,
): MessageClient {
  const name = network.newClient();
  let lastId = 0;
  let pending: Pending | undefined;
  network.listen(name, (message, sender) => {
    if (pending === undefined || !isMeantAsResponse(message, pending)) return true;
    const body = exactBody(message, (digits) => digits);
    const expected = expectedInstead(body, pending);
    if (expected === undefined) pending.resolve(body);
    else onProtocolError(protocolError(sender, message.line, expected));
    return true;
  });
  return {
    name,
    isOpen: true,
    close: () => network.listen(name, undefined),
    async request(body, fields, signal) {
      signal.throwIfAborted();
      const { promise, resolve, reject } = Promise.withResolvers<MessageBody>();
      const abort = (): void => reject(signal.reason);
      const current = { id: ++lastId, type: body.type, fields, resolve };
      pending = current;
      signal.addEventListener('abort', abort);
      network.send(clientsHost, createMessage(name, node, { ...body, msg_id: current.id }));
      try {
        return await promise;
      } finally {
        signal.removeEventListener('abort', abort);
        if (pending === current) pending = undefined;
      }
    },
  };
}

/** Ignores late responses, and gossip that a node sends to every name it knows. */
function isMeantAsResponse({ body }: Message, { id, type }: Pending): boolean {
  const { in_reply_to: repliesTo } = body;
  if (repliesTo === id) return true;
  const isEarlier = typeof repliesTo === 'number' && repliesTo >= 1 && repliesTo < id;
  return !isEarlier && (body.type === `${type}_ok` || body.type === 'error');
}

/** Describes what a valid response would have had, or returns undefined if this one is valid. */
function expectedInstead(body: MessageBody, { id, type, fields }: Pending): string | undefined {
  if (body['in_reply_to'] !== id)
    return `the number ${id} as in_reply_to in the body, the msg_id of the ${type}`;
  if (body.type === 'error')
    return Number.isInteger(body['code']) ? undefined : 'a whole number as the code of an error';
  if (body.type !== `${type}_ok`)
    return `the type "${type}_ok" or "error" in a response to ${type}`;
  const wrong = Object.entries(fields).find(
    ([field, form]) => !(field in body) || !form.accepts(body[field]),
  );
  return wrong && `${type}_ok to have the field ${wrong[0]}, ${wrong[1].description}`;
}
