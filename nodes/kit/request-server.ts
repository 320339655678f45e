/**
 * The node's end of a client's connection: reads requests and sends each reply on the connection
 * that the request arrived on, if that is still open.
 *
 * All input from clients is validated here and nowhere else.
 */
import { failpoint } from '../../src/assert/index.ts';
import type { Connection, ConnectionEvents, Frame } from '../sdk/network.ts';
import type { ClientCall, ClientReply, ReplyFrame, ClientRequest } from './requests.ts';

/** Parses the call in a client's frame; undefined for an unknown call or a missing argument. */
export type ReadCall<C extends ClientCall> = (fields: FrameFields) => C | undefined;
export type FrameFields = Readonly<Record<string, unknown>>;

/** Starts a request; `reply` is called once. */
export type Serve<C extends ClientCall> = (
  request: ClientRequest<C>,
  reply: (reply: ClientReply) => void,
) => void;

/** Accepts a connection that began with a request. */
export function serveRequests<C extends ClientCall>(
  connection: Connection,
  first: Frame,
  readCall: ReadCall<C>,
  serve: Serve<C>,
): ConnectionEvents {
  const receiveFrame = (received: Frame): void => {
    const request = readRequest(received, readCall);
    if (request === undefined) return refuse(connection, received);
    serve(request, (reply) => {
      // `failpoint` is true now and then, while a test injects faults into the node's own code.
      if (failpoint('close instead of a reply')) return connection.close();
      const response: ReplyFrame = { kind: 'answer', id: request.number, ...reply };
      connection.send(response);
    });
  };
  receiveFrame(first);
  return { frame: receiveFrame, closed: () => {} };
}

/** The longest name that a client may have. */
const clientNameLengthMax = 1024;

/** Undefined for a frame that is not a request. */
export function readRequest<C extends ClientCall>(
  frame: Frame,
  readCall: ReadCall<C>,
): ClientRequest<C> | undefined {
  const fields = frame as unknown as FrameFields;
  const { client, id } = fields;
  const call = readCall(fields);
  const hasValidName = typeof client === 'string' && client.length <= clientNameLengthMax;
  if (call === undefined || !hasValidName || !Number.isSafeInteger(id)) return undefined;
  return { client, number: id as number, ...call };
}

/** A bad request gets an error if its id can be read; otherwise the connection is closed. */
function refuse(connection: Connection, frame: Frame): void {
  if ('id' in frame && Number.isSafeInteger(frame.id)) {
    const id = frame.id as number;
    const response: ReplyFrame = { kind: 'answer', id, ok: false, code: 'bad-request' };
    connection.send(response);
  } else connection.close();
}
