/** A binary protocol with one request per connection: a marker, two bytes of length, and JSON. */
import { connect, type Socket } from 'node:net';

export interface Request {
  readonly kind: 'join' | 'create' | 'get' | 'put';
  readonly key?: string;
  readonly value?: unknown;
}

export interface Response {
  readonly value?: unknown;
  readonly error?: string;
}

const marker = 0xb1;
const headerBytes = 3;

export function frameOf(message: Request | Response): Buffer {
  const body = Buffer.from(JSON.stringify(message));
  return Buffer.concat([Buffer.of(marker, body.length >> 8, body.length & 255), body]);
}

/** Any other bytes crash the process. */
export function onFrame(socket: Socket, handle: (message: unknown) => void): void {
  let bytes = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes[0] !== marker) throw new Error('unknown protocol');
    if (bytes.length > headerBytes && bytes.length === headerBytes + bytes.readUInt16BE(1))
      handle(JSON.parse(bytes.toString('utf8', headerBytes)));
  });
}

export async function call(
  { host, port }: { readonly host: string; readonly port: number },
  request: Request,
  signal: AbortSignal,
): Promise<unknown> {
  const socket = connect({ host, port, signal });
  const { value, error } = await new Promise<Response>((resolve, reject) => {
    onFrame(socket, (message) => resolve(message as Response));
    socket.on('error', reject).on('end', () => reject(new Error('the connection was closed')));
    socket.write(frameOf(request));
  }).finally(() => socket.destroy());
  if (error !== undefined) throw new Error(error);
  return value;
}
