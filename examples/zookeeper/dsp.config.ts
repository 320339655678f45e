import { once } from 'node:events';
import { connect as openSocket } from 'node:net';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem, type Value } from 'dsp-harness';
import { errors, openSession, ZooKeeperError } from './client.ts';

const server = fileURLToPath(new URL('zookeeper.sh', import.meta.url));
const numberOf = (member: string): string => member.slice(1);

const zookeeper = defineSystem({
  description: 'ZooKeeper servers, each of which answers reads from what it has',
  command: ({ members }) => [
    server,
    'clientPort=2181',
    // A server that has not heard the leader for two seconds serves no clients.
    'tickTime=500',
    'syncLimit=4',
    'initLimit=20',
    'admin.enableServer=false',
    'snapCount=200', // So low that a short run takes snapshots.
    ...members.map((member) => `server.${numberOf(member)}=${member}:2888:3888`),
  ],
  environment: ({ id, listenHost, dataFolder }) => ({
    NUMBER: numberOf(id),
    HOST: listenHost,
    DATA: dataFolder,
  }),
  ports: { client: 2181, peers: [2181, 2888, 3888] },
  probe: 'zookeeper',
  events: { 'snapshot-taken': { file: 'version-2/snapshot.*' } },
  options: {
    reads: {
      description: 'what a client reads: what its server has, or that after a sync [synced]',
      values: ['local', 'synced'],
    },
  },
  offers: ['get', 'put', 'compare-and-set'],
  async status({ host, port }, { node, signal }) {
    const socket = openSocket({ host, port, signal });
    await once(socket, 'connect');
    socket.write('srvr');
    return /^Mode: leader$/m.test(await text(socket)) ? { leader: node } : {};
  },
  // A server tells only whether it leads itself.
  settled: (statuses, nodes) =>
    statuses.length === nodes && statuses.filter(({ leader }) => leader !== undefined).length === 1,
  async connect(address, { options }) {
    const session = await openSession(address);
    const read = async (path: string): Promise<{ value: Value; version: number }> => {
      if (options['reads'] !== 'local') await session.sync(path);
      try {
        const { data, version } = await session.get(path);
        return { value: JSON.parse(data) as Value, version };
      } catch (error) {
        if (isError(error, errors.noNode)) return { value: null, version: -1 };
        throw error;
      }
    };
    return {
      get: async (key) => (await read(`/${key}`)).value,
      async put(key, value) {
        const data = JSON.stringify(value);
        try {
          await session.set(`/${key}`, data, -1);
        } catch (error) {
          if (!isError(error, errors.noNode)) throw error;
          await session.create(`/${key}`, data);
        }
      },
      async 'compare-and-set'(key, from, value) {
        const present = await read(`/${key}`);
        if (present.value !== from || from === null) return false;
        try {
          await session.set(`/${key}`, JSON.stringify(value), present.version);
          return true;
        } catch (error) {
          if (isError(error, errors.badVersion)) return false;
          throw error;
        }
      },
      isOpen: session.isOpen,
      close: session.close,
    };
  },
});

const isError = (error: unknown, code: number): boolean =>
  error instanceof ZooKeeperError && error.code === code;

export default defineConfig({
  systems: { zookeeper },
  system: 'zookeeper',
  nodes: 3,
  readyTimeoutMs: 60_000,
});
