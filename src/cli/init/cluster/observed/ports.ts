/** Tells the port at which an observed server serves clients from its other ports. */
import {
  hasCalled,
  type ObservedServer,
  type ObservedStart,
} from '../../../../core/model/observed-start.ts';
import { clientPortScore } from '../port-settings.ts';

export interface ObservedPorts {
  readonly client: number;
  readonly peers: readonly number[];
  readonly udp: readonly number[];
}

export const portsWith = ({ ports }: ObservedServer, wanted: 'tcp' | 'udp'): number[] =>
  [
    ...new Set(ports.filter(({ protocol }) => protocol === wanted).map(({ port }) => port)),
  ].toSorted((a, b) => a - b);

/** The members of a role, each with the text of its command and configuration. */
export function portsOfRole(
  settings: ReadonlyMap<ObservedServer, string>,
  start: ObservedStart,
  speaksGrpc: boolean,
): Map<ObservedServer, ObservedPorts> {
  const members = [...settings.keys()];
  const scoresOf = (server: ObservedServer): number[] =>
    portsWith(server, 'tcp').map(
      (port) =>
        scoreOfNames(port, settings.get(server)!, speaksGrpc) -
        (members.some((other) => other !== server && hasUsed(other, server, port)) ? 1.5 : 0),
    );
  const scores = new Map(members.map((server) => [server, scoresOf(server)]));
  const taken = new Set(start.servers.flatMap(({ ports }) => ports.map(({ port }) => port)));
  return new Map(
    members.map((server) => {
      const tcp = portsWith(server, 'tcp');
      // Members with as many ports use them in the same order, and so pool their evidence.
      const alike = [...scores.values()].filter(({ length }) => length === tcp.length);
      const sums = tcp.map((_, index) => alike.reduce((sum, each) => sum + each[index]!, 0));
      const client = tcp[sums.indexOf(Math.max(...sums))]!;
      const later = portsBeside(tcp, settings.get(server)!).filter((port) => !taken.has(port));
      const peers = [...tcp.filter((port) => port !== client), ...later];
      return [server, { client, peers, udp: portsWith(server, 'udp') }];
    }),
  );
}

const hasUsed = (caller: ObservedServer, server: ObservedServer, port: number): boolean => {
  const ports = server.ports.filter((each) => each.port === port);
  return caller.family.some((run) => hasCalled(run, { ...server, ports, family: [] }));
};

/** Goes by the names of the settings that have the port. Without one, it is a derived port. */
function scoreOfNames(port: number, settings: string, speaksGrpc: boolean): number {
  const scores = settings
    .split('\n')
    .filter((line) => new RegExp(String.raw`(?<![\d.])${port}(?![\d.])`).test(line))
    .map((line) => {
      const [, name = '', scheme = ''] = /^\W*([\w.-]*)(?:.*?\b(https?):\/\/)?/.exec(line) ?? [];
      return clientPortScore(name, speaksGrpc) || (scheme === '' ? 0 : 0.5);
    });
  return scores.length === 0 ? -1 : Math.max(...scores);
}

/** In an address such as `localhost:2888:3888`, one port may be open only on the leader. */
function portsBeside(own: readonly number[], settings: string): number[] {
  const lists = settings.match(/(?::\d{4,5}){2,}/g) ?? [];
  const ports = lists.map((list) => list.split(':').slice(1).map(Number));
  return [...new Set(ports.filter((list) => list.some((port) => own.includes(port))).flat())];
}
