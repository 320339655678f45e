/** Ids from a Redis whose port only its Dockerfile names. */
import { connect } from 'node:net';
import { defineConfig, defineSystem } from 'dsp-harness';

const counter = defineSystem({
  compose: 'compose.yaml',
  offers: ['next-id'],
  connect: ({ host, port }) => ({
    async 'next-id'(signal: AbortSignal) {
      const socket = connect({ host, port, signal });
      socket.write('INCR id\r\n');
      for await (const reply of socket) {
        const id = /^:(\d+)\r\n/.exec(String(reply))?.[1];
        if (id === undefined) throw new Error(String(reply));
        return id;
      }
      throw new Error('the connection was closed');
    },
  }),
});

export default defineConfig({ systems: { counter }, system: 'counter', workload: 'unique-ids' });
