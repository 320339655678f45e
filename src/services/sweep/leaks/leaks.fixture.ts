/** Two instances of a service, PostgreSQL and Redis, scripted on a simulated network. */
import { clientsHost, type HostId } from '../../../core/model/ids.ts';
import { topologyOf } from '../../../core/model/topology.ts';
import { seededRandom } from '../../../core/random.ts';
import { resp } from '../../../wire/taps/tap.fixture.ts';
import { VirtualTime, virtualClock } from '../../../simulator/clock/virtual-time.ts';
import { quietConditions } from '../../../simulator/conditions.ts';
import { simulatedConnections } from '../../../simulator/network/connection-faults.ts';
import { simulatedLinks } from '../../../simulator/network/links.ts';
import type { NetworkProcess } from '../../../simulator/network/medium.ts';
import { SimulatedNetwork } from '../../../simulator/network/network.ts';
import { simulatedReplies } from '../../../simulator/network/replies.ts';
import type { StreamPart } from '../../../simulator/network/stream-part.ts';
import type { Simulation } from '../../../simulator/simulation.ts';
import { watchLeftovers } from './leaks.ts';

export interface Client {
  readonly ask: (request: string) => Promise<void>;
  readonly close: () => void;
}

const role = { listens: true, hasPeers: false, servesClients: true, faults: true, job: false };
const instances = ['api-1', 'api-2'];
const topology = topologyOf({
  nodes: 1,
  roles: [
    { ...role, name: 'api', count: instances },
    { ...role, name: 'db', count: ['db'] },
    { ...role, name: 'redis', count: ['redis'] },
  ],
});

export class Scene implements Disposable {
  readonly time = new VirtualTime();
  /** What an instance does for one request of a client. */
  handle: (node: string) => Promise<unknown> = async () => {};
  readonly #network = new SimulatedNetwork(this.time, seededRandom(1), quietConditions);
  readonly [Symbol.dispose] = this.time.start();

  constructor() {
    simulatedReplies(this.#network);
    this.#serve('db', postgresSession);
    this.#serve('redis', () => redisReply);
    for (const node of instances)
      this.#serve(node, () => () => this.handle(node).then(() => 'HTTP/1.1 204 OK\r\n\r\n'));
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.time.after(ms, resolve));
  }

  /** Opens a connection, and sends these requests on it in turn. */
  async connect(from: string, to: string, ...requests: string[]): Promise<Client> {
    let wake: () => void;
    const next = () => new Promise<void>((resolve) => (wake = resolve));
    const events = { opened: () => wake(), frame: () => wake(), closed() {} };
    const end = this.#network.dial(processOf(from), to as HostId, events);
    const send = (data: string | Buffer) => (end.send(partOf(data)), next());
    const ask = (text: string) =>
      send(to === 'db' ? message('Q', `${text}\0`) : to === 'redis' ? resp(text) : text);
    await next();
    if (to === 'db') await send(message('', '\0\x03\0\0\0'));
    for (const request of requests) await ask(request);
    return { ask, close: () => end.close() };
  }

  /** Returns the watcher after a calm step. */
  async calm(signal = new AbortController().signal) {
    const network = this.#network;
    const links = {
      ...simulatedLinks({ network } as Simulation, topology.links),
      connections: simulatedConnections(network),
    };
    const request = async (i: number) =>
      (await this.connect(clientsHost, instances[i % 2]!, 'POST / HTTP/1.1\r\n\r\n')).close();
    const burst = async () =>
      void (await Promise.all(Array.from({ length: 16 }, (_, i) => request(i))));
    const cluster = { clock: virtualClock(this.time), topology, links };
    const watcher = await watchLeftovers({ cluster, boundSeconds: 20, burst, signal });
    await burst();
    await watcher.baseline();
    return watcher;
  }

  #serve(host: string, session: () => (request: string) => Promise<string>): void {
    this.#network.listen(processOf(host), (end) => {
      const replyTo = session();
      return {
        frame: (part) =>
          void replyTo(String((part as StreamPart).bytes)).then((text) => end.send(partOf(text))),
        closed() {},
      };
    });
  }
}

const processOf = (host: string): NetworkProcess => ({ host: host as HostId, run: (it) => it() });
const partOf = (data: string | Buffer): StreamPart => ({
  kind: 'bytes',
  bytes: Buffer.from(data),
  isLast: false,
});
const message = (type: string, body: string): string =>
  `${type}\0\0\0${String.fromCodePoint(body.length + 4)}${body}`;

function postgresSession(): (request: string) => Promise<string> {
  let status = 'I';
  return async (request) => {
    if (/BEGIN|COMMIT/.test(request)) status = request.includes('BEGIN') ? 'T' : 'I';
    return (
      message('C', request.includes('SELECT') ? 'SELECT 0\0' : 'UPDATE 1\0') + message('Z', status)
    );
  };
}

async function redisReply(request: string): Promise<string> {
  if (request.includes('BRPOP')) return '';
  return request.includes('SUBSCRIBE') ? '*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n' : '$-1\r\n';
}
