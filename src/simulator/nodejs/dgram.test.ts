import { describe, expect, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';

const listening = `
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
const { NODE } = process.env;
const socket = createSocket({ type: 'udp4', reuseAddr: true });
socket.on('message', (text, { address, port }) => console.log(\`\${text} from \${address}:\${port}\`));
socket.bind(7);
await once(socket, 'listening');
`;

describe('a datagram socket', () => {
  test('receives what another node sends to its name, and can reply to that node', async () => {
    const run = await runSource(
      `${listening}; if (NODE === 'n1') socket.send(Buffer.from('_hello'), 1, 5, 7, 'n2');`,
      { nodes: 2, forMs: 100 },
    );
    expect(run.log).toEqual(['n2: hello from 10.0.0.1:7']);
  });

  test('receives what is sent to a group only after it has joined', async () => {
    const run = await runSource(
      `${listening}
      if (NODE === 'n2') socket.addMembership('239.1.1.1');
      if (NODE === 'n1') setTimeout(() => socket.send('hello', 7, '239.1.1.1'), 10);`,
      { nodes: 3, forMs: 100 },
    );
    expect(run.log).toEqual(['n2: hello from 10.0.0.1:7']);
  });

  test('reaches every node by the broadcast address', async () => {
    const run = await runSource(
      `${listening}; if (NODE === 'n1') setTimeout(() => socket.send('x', 7, '10.0.0.255'), 10);`,
      { nodes: 3, forMs: 100 },
    );
    expect(run.log.map((line) => line.slice(0, 2)).toSorted()).toEqual(['n1', 'n2', 'n3']);
  });

  test('has the errors of a real one: a port in use, a message that is too long, a second close', async () => {
    const run = await runSource(
      `${listening}
      const second = createSocket('udp4').bind(7);
      console.log((await once(second, 'error'))[0].message);
      socket.send(Buffer.alloc(70_000), 7, 'n1', ({ code }) => {
        socket.close();
        try { socket.close(); } catch (error) { console.log(code, error.code); }
      });`,
    );
    expect(run.log).toEqual([
      'n1: bind EADDRINUSE: address already in use 0.0.0.0:7',
      'n1: EMSGSIZE ERR_SOCKET_DGRAM_NOT_RUNNING',
    ]);
  });
});
