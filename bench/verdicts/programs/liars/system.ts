/** The store as a system under test, with a client for the calls of every workload. */
import { defineSystem, fail, type ReportedStatus, SessionError } from 'dsp-harness';
import { Caller } from './rpc.ts';

const offers = [
  'get',
  'put',
  'compare-and-set',
  'scan',
  'add-to-set',
  'read-set',
  'add-to-counter',
  'read-counter',
  'next-id',
  'enqueue',
  'dequeue',
  'receive',
  'acknowledge',
  'append-to-log',
  'read-log',
  'get-with-time',
  'put-with-time',
  'lock',
  'unlock',
  'write-key',
  'read-events',
  'read-key',
  'read-progress',
  'suspected-nodes',
  'members',
  'transact',
  'transact-with-time',
  'read-snapshot',
  'propose-decree',
  'read-decree',
  'read-siblings',
  'write-sibling',
  'delete-siblings',
] as const;

const errorNames = ['no-leader', 'timeout', 'connection-lost', 'queue-full'] as const;
let sessions = 0;

export const store = defineSystem({
  options: { traits: 'how it differs from a correct store, as JSON (traits.ts) [{}]' },
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ id, members, listenHost, dataFolder, options }) => ({
    NODE: id,
    MEMBERS: members.join(),
    HOST: listenHost,
    DATA: dataFolder,
    TRAITS: options['traits'] ?? '{}',
  }),
  ports: { client: 8080, peers: [9000, 9001, 9002] },
  async status({ host, port }) {
    const caller = new Caller(host, port);
    try {
      return await caller.call<ReportedStatus>({ call: 'status' }, 1000);
    } finally {
      caller.close();
    }
  },
  offers,
  connect({ host, port }) {
    const caller = new Caller(host, port);
    const session = String(++sessions);
    const perform = async (call: string, args: unknown[]): Promise<unknown> => {
      try {
        return await caller.call({ call, args, session });
      } catch (error) {
        const { message } = error as Error;
        const name = errorNames.find((each) => each === message);
        throw name === undefined ? fail(message) : new SessionError(name);
      }
    };
    // The last argument of each call is its signal.
    const calls = offers.map((call) => [call, (...args: []) => perform(call, args.slice(0, -1))]);
    return { ...Object.fromEntries(calls), close: () => caller.close() };
  },
});
