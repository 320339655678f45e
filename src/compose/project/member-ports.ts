/**
 * Infers the ports of each member of a cluster. A file seldom says everything about every member:
 * only the first publishes a port, or only the first is joined. What is known about one member is
 * therefore carried over to the others. If `node1` has `--raft :7001` and is joined there, the peer
 * port of `node2` is that of its own `--raft`.
 */
import { configuredPort, portsAddressed, type InferredPorts } from './common-ports.ts';
import type { DockerfileStage } from './dockerfile.ts';
import { knownImage } from './images.ts';
import { type OwnPort, listenersOf } from './listeners.ts';
import { type UsualPorts, usualPortsOf } from './server-ports.ts';
import type { Service } from './service.ts';
import { addressesIn, asBuilt, hostsOf, meansLocalhost } from './settings.ts';
import { unique } from './values.ts';

/** What the project says about one member. */
interface Evidence {
  readonly service: Service;
  readonly listeners: readonly OwnPort[];
  readonly usual: UsualPorts | undefined;
  /** The ports in `ports` and `expose`. */
  readonly declared: readonly number[];
  /** The ports at which the members address it, itself included. */
  readonly byMembers: readonly number[];
  /** The ports at which other services do. */
  readonly byOthers: readonly number[];
}

/** The ports by the members' names. Undefined if some member has none. */
export function portsOfMembers(
  members: readonly Service[],
  services: readonly Service[],
  stage: DockerfileStage | undefined,
  readyMadePorts: readonly (number | undefined)[],
): ReadonlyMap<string, InferredPorts> | undefined {
  const all = evidenceOf(members, services, stage);
  const haveOwnPorts =
    members.some(isOnHost) || unique(all.flatMap(({ declared }) => declared[0] ?? [])).length > 1;
  const completed = all.map((member) => withPortsOfOthers(member, all, haveOwnPorts));
  const clients = completed.map(
    (member, index) =>
      readyMadePorts[index] ??
      knownClientPort(member, stage, haveOwnPorts) ??
      likelyClientPort(member, stage),
  );
  if (clients.includes(undefined)) return undefined;
  const hasPeerPorts = completed.some((member, index) =>
    peerPortsOf(member).some((port) => port !== clients[index]),
  );
  const udp = unique(members.flatMap(({ network }) => network.udpPorts));
  return new Map(
    completed.map((member, index) => [
      member.service.name,
      { ...divided(member, clients[index]!, hasPeerPorts, stage), ...(udp.length > 0 && { udp }) },
    ]),
  );
}

const isOnHost = ({ network }: Service): boolean => network.mode === 'host';

function evidenceOf(
  members: readonly Service[],
  services: readonly Service[],
  stage: DockerfileStage | undefined,
): Evidence[] {
  const built = members.map((member) => asBuilt(member, stage));
  const addresses = built.flatMap(addressesIn);
  const others = services.filter((service) => !members.includes(service));
  return built.map((service) => {
    const hosts = hostsOf(service);
    const listeners = listenersOf(service);
    const usual = usualPortsOf(service, stage);
    // At localhost, the port identifies the member.
    const local = new Set(
      isOnHost(service) ? [...service.ports, ...listeners.map(({ port }) => port)] : [],
    );
    const written = addresses
      .filter(({ host, port }) => hosts.includes(host) || (meansLocalhost(host) && local.has(port)))
      .map(({ port }) => port);
    if (isOnHost(service) && usual?.bus !== undefined) written.push(usual.bus);
    return {
      service,
      listeners,
      usual,
      declared: service.ports,
      byMembers: unique([...written, ...portsAddressed(hosts, built)]),
      byOthers: portsAddressed(hosts, others),
    };
  });
}

function withPortsOfOthers(
  member: Evidence,
  all: readonly Evidence[],
  haveOwnPorts: boolean,
): Evidence {
  const completed = (field: 'declared' | 'byMembers' | 'byOthers'): number[] => {
    const own = member[field];
    // Without a setting to go by, another's port holds only if nothing shows that theirs differ.
    const carried = all.flatMap((other) => {
      const isAlike = !haveOwnPorts && own.every((port) => other[field].includes(port));
      return other[field].flatMap(
        (port) => counterpart(port, other, member) ?? (isAlike ? port : []),
      );
    });
    return unique([...own, ...carried]);
  };
  return {
    ...member,
    declared: completed('declared'),
    byMembers: completed('byMembers'),
    byOthers: completed('byOthers'),
  };
}

/** The port that `to` has in the setting in which `from` has `port`. */
function counterpart(port: number, from: Evidence, to: Evidence): number | undefined {
  const { name } = from.listeners.find((listener) => listener.port === port) ?? {};
  const portsIn = ({ listeners }: Evidence): number[] =>
    listeners.filter((listener) => listener.name === name).map((listener) => listener.port);
  return portsIn(to)[portsIn(from).indexOf(port)];
}

function knownClientPort(
  { service, usual, declared }: Evidence,
  stage: DockerfileStage | undefined,
  haveOwnPorts: boolean,
): number | undefined {
  const standard = usual?.client ?? knownImage(service.image ?? stage?.base)?.port;
  if (standard === undefined) return undefined;
  const configured = usual?.configured ?? configuredPort(service);
  // With 7001, 7002 and 7003 published, a file that dsp cannot see has moved the port.
  const isMoved =
    haveOwnPorts && !isOnHost(service) && declared.length > 0 && !declared.includes(standard);
  // Another program, such as Patroni, may run in an image that is built on a server's.
  const isWrapped = !knownImage(service.image ?? stage?.base) && !declared.includes(standard);
  if (configured === undefined && isWrapped && stage && declared.length > 0) return undefined;
  return configured ?? (isMoved ? declared[0] : standard);
}

/** The first port, in the order of the evidence, that is not meant for peers or operators. */
function likelyClientPort(member: Evidence, stage: DockerfileStage | undefined) {
  const { service, listeners, declared, byMembers, byOthers } = member;
  const forClients = portsFor('clients', member);
  const configured = [configuredPort(service) ?? []].flat();
  const explicit = new Set([...declared, ...byOthers, ...byMembers]);
  const exposed = stage?.ports ?? [];
  const candidates = [
    ...configured.filter((port) => explicit.has(port)),
    ...declared,
    ...exposed.filter((port) => byOthers.includes(port)),
    ...byOthers,
    ...configured,
    ...forClients,
    ...exposed,
    ...byMembers,
    ...listeners.map(({ port }) => port),
  ];
  const forOperators = portsFor('operators', member);
  // A port at which members address each other serves clients too, unless they have another.
  const hasOther = forClients.some((port) => declared.length === 0 || declared.includes(port));
  const forPeers = hasOther ? peerPortsOf(member) : portsFor('peers', member);
  const usable = candidates.filter((port) => !forOperators.includes(port));
  const isForClients = (port: number) => forClients.includes(port) || !forPeers.includes(port);
  // A setting such as `DB_PORT` alone is too little to prefer its port.
  const isBacked = (port: number) =>
    explicit.has(port) || [...configured, ...forClients, ...exposed].includes(port);
  const plain = listeners.filter(({ name }) => /\b(listen|bind|addr|address|grpc)\b/.test(name));
  const preferred = [...usable.filter(isBacked), ...plain.map(({ port }) => port)];
  return preferred.find((port) => usable.includes(port) && isForClients(port)) ?? usable[0];
}

const portsFor = (wanted: OwnPort['purpose'], { listeners }: Evidence): number[] =>
  listeners.filter(({ purpose }) => purpose === wanted).map(({ port }) => port);

function peerPortsOf(member: Evidence): number[] {
  const ports = unique([...member.byMembers, ...portsFor('peers', member)]);
  // The simulator probes the first one, so it should be open on every member.
  const usual = member.usual?.peers.filter((port) => ports.includes(port)) ?? [];
  return unique([...usual, ...ports]);
}

function divided(
  member: Evidence,
  client: number,
  hasPeerPorts: boolean,
  stage: DockerfileStage | undefined,
): InferredPorts {
  const { declared, byOthers, listeners, usual } = member;
  const found = peerPortsOf(member);
  const peers = unique([...found.filter((port) => port !== client), ...found]);
  const explicit = [...declared, ...byOthers];
  const exposed = stage?.ports ?? [];
  const others = unique(explicit.length + peers.length > 0 ? explicit : exposed).filter(
    (port) => port !== client && !member.byMembers.includes(port),
  );
  // Members may use any port of each other, as when a follower forwards a request to the leader.
  const listened = listeners.map(({ port }) => port);
  const possible = [client, ...peers, ...others, ...exposed, ...listened, ...(usual?.peers ?? [])];
  const optional = unique(possible).toSorted((a, b) => a - b);
  return {
    client,
    ...(hasPeerPorts && { peers: peers.length > 0 ? peers : [client] }),
    ...(others.length > 0 && {
      others: Object.fromEntries(others.map((port) => [`port${port}`, port])),
    }),
    ...(optional.length > 1 && { optional }),
  };
}
