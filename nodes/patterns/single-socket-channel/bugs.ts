/** Wrong on purpose: channels that lose the order of messages. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { DatagramFrame, Hello, Streamed } from './frames.ts';
import { singleSocketChannel, type MakeChannel } from './single-socket-channel.ts';

export const singleSocketChannelBugs = {
  'socket-per-request': {
    mistake: 'opens a connection for each message, and messages overtake each other',
    shows: {
      under: ['slow-link', 'partition'],
      as: ['one-connection-to-each-peer', 'appends-arrive-in-order'],
    },
    part: (env, to, incarnation, { silenceMsMax }) => {
      let messages = 0;
      const sendAlone = (frame: Streamed<unknown> | DatagramFrame<unknown>): true => {
        const stream = `${env.node}.${incarnation}/${++messages}`;
        const hello: Hello = { kind: 'hello', from: env.node, stream };
        const connection = env.network.connect(to, {
          opened: () => {},
          frame({ kind }) {
            if (kind === 'welcome') connection.send(hello);
            else if (kind === 'resume') connection.send(frame);
            else connection.close();
          },
          closed: () => {},
        });
        env.after(silenceMsMax, () => connection.close());
        return true;
      };
      return {
        stream: (message) => sendAlone({ kind: 'streamed', number: 1, message }),
        datagram: (message) => sendAlone({ kind: 'datagram', message }),
      };
    },
  },
  'resume-without-offset': {
    mistake: 'resends recent messages on a new connection, even those that have arrived',
    shows: { under: ['flaky-link', 'partition'], as: ['appends-arrive-in-order'] },
    part: (env, to, incarnation, limits, events) => {
      /** The most recent messages; some of them may not have arrived when a connection breaks. */
      const recent: never[] = [];
      const channel = singleSocketChannel<never>(env, to, incarnation, limits, {
        ...events,
        opened() {
          for (const message of recent) channel.stream(message);
          events.opened();
        },
      });
      return {
        stream(message) {
          if (!channel.stream(message as never)) return false;
          recent.push(message as never);
          if (recent.length > 8) recent.shift();
          return true;
        },
        datagram: (message) => channel.datagram(message as never),
      };
    },
  },
} satisfies PlantedBugs<MakeChannel>;
