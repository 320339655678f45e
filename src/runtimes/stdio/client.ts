/** A client of one node: it sends one request at a time, and checks the form of the response. */
import type { DspError } from '../../core/errors.ts';
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import type { Body, MessageCalls, ResponseFields } from '../../core/seams/stdio.ts';
import { exactBody, type Message, messageOf, protocolError } from './message.ts';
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
  readonly resolve: (response: Body) => void;
}

/** After `onMistake` the request stays open until its signal aborts. */
export function messageClient(
  network: MessageNetwork,
  node: NodeId,
  onMistake: (error: DspError) => void,
): MessageClient {
  const name = network.newClient();
  let lastId = 0;
  let pending: Pending | undefined;
  network.listen(name, (message, sender) => {
    if (pending === undefined || !isMeantAsResponse(message, pending)) return true;
    const body = exactBody(message, (digits) => digits);
    const expected = expectedInstead(body, pending);
    if (expected === undefined) pending.resolve(body);
    else onMistake(protocolError(sender, message.line, expected));
    return true;
  });
  return {
    name,
    isOpen: true,
    close: () => network.listen(name, undefined),
    async request(body, fields, signal) {
      signal.throwIfAborted();
      const { promise, resolve, reject } = Promise.withResolvers<Body>();
      const abort = (): void => reject(signal.reason);
      const own = (pending = { id: ++lastId, type: body.type, fields, resolve });
      signal.addEventListener('abort', abort);
      network.send(clientsHost, messageOf(name, node, { ...body, msg_id: own.id }));
      try {
        return await promise;
      } finally {
        signal.removeEventListener('abort', abort);
        if (pending === own) pending = undefined;
      }
    },
  };
}

/** Late responses are ignored, and so is gossip that a node sends to whichever name it knows. */
function isMeantAsResponse({ body }: Message, { id, type }: Pending): boolean {
  const { in_reply_to: asked } = body;
  if (asked === id) return true;
  const isEarlier = typeof asked === 'number' && asked >= 1 && asked < id;
  return !isEarlier && (body.type === `${type}_ok` || body.type === 'error');
}

function expectedInstead(body: Body, { id, type, fields }: Pending): string | undefined {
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
