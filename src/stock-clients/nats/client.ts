/**
 * The stock client for NATS JetStream. All logs are in one stream, each under its own subject. A
 * session stays with its node, which routes requests to the stream's leader.
 */
import type { LogRecord } from '../../../workloads/log.ts';
import { storedNumber } from '../../core/data/padded-value.ts';
import { environmentError } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { info } from '../../core/seams/client.ts';
import type { PadValue } from '../../core/seams/system.ts';
import { askEach, clientServers, listNodes, notJoined, replicasDefault } from '../servers.ts';
import {
  type LoadedClient,
  mayServeStaleReads,
  type Server,
  type StockClient,
  type StockSession,
} from '../stock-client.ts';
import { importDriver } from '../user-package.ts';
import { type NatsConnection, type NatsDriver, openNats } from './connection.ts';

export const natsClient: StockClient = {
  probe: 'nats',
  offers: () => ['append-to-log', 'read-log', 'add-to-set', 'read-set'],
  promises: mayServeStaleReads,
  load,
};

const stream = 'dsp';
const api = (call: string): string => `$JS.API.STREAM.${call}.${stream}`;
const errorCodes = { noLeader: 10_008, noMessage: 10_037, noStream: 10_059, notClustered: 10_074 };
/** Without a leader, a request may get no reply at all. */
const statusMsMax = 1000;
const setUpMsMax = 3000;
/** Each record takes a request. */
const recordsPerRead = 10;

async function load(settings: StockClientSettings, folder: string): Promise<LoadedClient> {
  const driver = await importDriver<NatsDriver>('nats', folder, ['connect']);
  const nodesByName = new Map<string | undefined, string>();

  async function open(server: Server, lifetime: AbortSignal): Promise<NatsConnection> {
    const connection = await openNats(driver, server, settings, lifetime);
    nodesByName.set(connection.serverName, server.node);
    return connection;
  }

  return {
    async setUp(servers, lifetime) {
      const all = await askEach(servers, lifetime, open);
      const storing = all.filter(({ hasJetStream }) => hasJetStream);
      if (storing.length === 0)
        throw environmentError(
          `JetStream is not enabled at ${listNodes(all)}, so they store no messages`,
          'start each server with --jetstream and its own --name',
        );
      const clients = clientServers(servers);
      const first = clients[0]!;
      const { request } = await open(first, lifetime);
      const replicas = settings.replicas ?? replicasDefault(storing.length);
      const config = { name: stream, subjects: [`${stream}.*`], num_replicas: replicas };
      // Creating a stream again with the same settings succeeds.
      const { error } = await request(api('CREATE'), { ...config, storage: 'file' }, setUpMsMax);
      if (error?.err_code === errorCodes.notClustered)
        throw environmentError(notJoined(`${first.node} runs alone`), 'see --cluster and --routes');
      if (error) throw new Error(`cannot create a stream: ${error.description}`);
      await askEach(clients, lifetime, async (server, own) => {
        const reply = await (await open(server, own)).request<object>(api('INFO'), {}, setUpMsMax);
        if (reply.error?.err_code === errorCodes.noStream)
          throw new Error(notJoined(`it lacks the stream that ${first.node} has created`));
        if (reply.error) throw new Error(reply.error.description);
        return reply;
      });
    },

    async status(server, lifetime) {
      const { request } = await open(server, lifetime);
      const reply = await request<StreamInfo>(api('INFO'), {}, statusMsMax).catch(() => undefined);
      if (reply === undefined || reply.error) return {};
      return { leader: reply.cluster ? nodesByName.get(reply.cluster.leader) : server.node };
    },

    connect: async (home, { lifetime, pad }) => sessionOn(await open(home, lifetime), pad),
  };
}

interface StreamInfo {
  /** A single server may leave it out. */
  readonly cluster?: { readonly leader?: string };
}

interface StoredMessage {
  readonly message: { readonly subject: string; readonly seq: number; readonly data: string };
}

function sessionOn({ request, isOpen }: NatsConnection, pad: PadValue | undefined): StockSession {
  // Dots, spaces and wildcards have a meaning in a subject.
  const subjectOf = (log: string): string => `${stream}.${Buffer.from(log).toString('hex')}`;

  async function append(log: string, record: number): Promise<number> {
    const stored = pad?.(log, record) ?? record;
    const { seq, error } = await request<{ readonly seq: number }>(subjectOf(log), stored);
    // The leader may fail to store a message that its followers have.
    if (error) throw info(error.description);
    return seq;
  }

  async function read(log: string, fromOffset: number, countMax: number): Promise<LogRecord[]> {
    const records: LogRecord[] = [];
    let seq = Math.max(1, fromOffset);
    while (records.length < countMax) {
      const next = { seq, next_by_subj: subjectOf(log) };
      const { message, error } = await request<StoredMessage>(api('MSG.GET'), next);
      if (error?.err_code === errorCodes.noMessage) break;
      if (error?.err_code === errorCodes.noLeader) throw new SessionError('no-leader');
      if (error) throw new Error(error.description);
      // Before version 2.9, a server ignores `next_by_subj`.
      if (message.subject === subjectOf(log))
        records.push([message.seq, storedNumber(log, atob(message.data))]);
      seq = message.seq + 1;
    }
    return records;
  }

  return {
    'append-to-log': append,
    'read-log': (log, fromOffset) => read(log, fromOffset, recordsPerRead),
    'add-to-set': async (set, element) => void (await append(set, element)),
    'read-set': async (set) => (await read(set, 0, Infinity)).map(([, element]) => element),
    isOpen,
  };
}
