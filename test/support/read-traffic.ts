/** Passes a client's connections to a server on loopback through the protocol readers. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { readerInto } from '../../src/wire/taps/readers.fixture.ts';

/** Returns a line for each request of `client`, which gets the port to connect to. */
export async function readTraffic(
  port: number,
  client: (port: string) => Promise<unknown>,
): Promise<string[]> {
  const lines: string[] = [];
  await using proxy = createServer((near) => {
    const reader = readerInto(lines);
    const far = connect(port, '127.0.0.1');
    near.on('data', (bytes: Buffer) => reader.fromClient(bytes)).on('error', () => far.destroy());
    far.on('data', (bytes: Buffer) => reader.fromServer(bytes)).on('error', () => near.destroy());
    near.pipe(far).pipe(near);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  try {
    await client(String((proxy.address() as AddressInfo).port));
  } catch (cause) {
    throw new Error(`the client failed after these requests:\n${lines.join('\n')}`, { cause });
  }
  return lines;
}
