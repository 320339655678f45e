/**
 * Drafts the entries of `roles` for what a cluster's Compose file does not say: jobs and client
 * ports.
 */
import type { Group } from '../../../../compose/project/groups.ts';
import { listeningOf } from '../../../../compose/project/listening.ts';
import type { Ports } from '../../../../config/definitions/define-server.ts';
import { fillIn } from '../../scaffold.ts';
import { fieldName, type Literal, printLiteral } from '../../typescript.ts';
import { guess } from '../nodes-draft.ts';
import { sshPort } from '../port-settings.ts';
import { stockClientOf } from '../products.ts';
import { clientPortOf } from './client-port.ts';
import type { ClusterFile } from './cluster-file.ts';
import type { ServiceFacts } from './service-facts.ts';
import { withFirstPorts } from '../../../../compose/roles/first-ports.ts';

/** The services of one role. */
export interface DraftedRole {
  readonly group: Group;
  readonly members: readonly ServiceFacts[];
}

export interface RolePorts {
  /** The client port of each member. */
  readonly clients: readonly number[];
  /** Empty if dsp finds the same ports by itself. */
  readonly lines: readonly string[];
}

const fallbackPort = 8080;

/** The start script of Consul's image puts this variable before the agent's own arguments. */
const consulBinding = "environment: { CONSUL_CLIENT: '-client=0.0.0.0' }";

const isLoopbackAgent = ({ product, command, settings }: ServiceFacts): boolean =>
  product?.title === 'Consul' &&
  /\bagent\b/.test(command) &&
  !/\s--?client[= ]|client_addr|CONSUL_CLIENT/.test(settings);

export function portsOf(
  { group, members }: DraftedRole,
  { project }: ClusterFile,
  speaksGrpc: boolean,
): RolePorts {
  const { stage, product, settings } = members[0]!;
  const likely = listeningOf(group, project.services, stage);
  const { ports, memberPorts } = likely;
  // Without a stock client, the draft may end up with a client for which dsp chooses another port.
  const chosen = stockClientOf(product, settings)
    ? likely
    : withFirstPorts(likely, group, project.services, stage);
  const isCertain = chosen.ports?.client === ports?.client;
  const inferred = members.map(({ name }) => memberPorts?.get(name) ?? ports);
  const found = members.map(
    (member, index) => clientPortOf(member, speaksGrpc) ?? inferredClientPort(inferred[index]),
  );
  const clients = found.map((port) => port ?? fallbackPort);
  const role = fieldName(group.name);
  const binding = members.some(isLoopbackAgent) ? [consulBinding] : [];
  if (isCertain && clients.every((port, index) => port === inferred[index]?.client)) {
    const reason = guess('otherwise an agent serves only its own loopback');
    return { clients, lines: binding.map((field) => `${role}: { ${field} }, ${reason}`) };
  }
  const opening = `${role}: { ${[...binding, 'ports'].join(', ')}`;
  const codes = clients.map((port, index) => portsCode(port, inferred[index]));
  const comment = found.includes(undefined)
    ? fillIn('the port at which clients connect')
    : guess('the port for clients');
  if (new Set(codes).size === 1)
    return { clients, lines: [`${opening}: ${codes[0]!} }, ${comment}`] };
  const entries = members.map(
    ({ name }, index) => `  ${fieldName(name)}: { ports: ${codes[index]!} },`,
  );
  return {
    clients,
    lines: [`${opening}: { client: ${clients[0]!} }, members: { ${comment}`, ...entries, '} },'],
  };
}

/** The next best port if that is sshd's. One that peers use comes last. */
function inferredClientPort(inferred: Ports | undefined): number | undefined {
  if (inferred === undefined) return undefined;
  const { client, others = {}, optional = [], peers = [] } = inferred;
  const unclaimed = optional.filter((port) => !peers.includes(port));
  return [client, ...Object.values(others), ...unclaimed, ...peers].find(
    (port) => port !== sshPort,
  );
}

/** The other ports stay reachable for peers. They are optional, because some may never open. */
function portsCode(client: number, inferred: Ports | undefined): string {
  const code = new Map<string, Literal>([['client', client]]);
  const { peers = [], others = {}, optional = [], udp } = inferred ?? {};
  const unsure = new Set([
    ...optional,
    inferred?.client ?? client,
    ...Object.values(others),
  ]).difference(new Set([client, ...peers]));
  if (peers.length > 0) code.set('peers', [...new Set([...peers, client])]);
  if (unsure.size > 0) code.set('optional', [...unsure]);
  if (udp !== undefined) code.set('udp', udp);
  return printLiteral(code, '', Infinity);
}

/** A job that sets the cluster up waits for `servers`, unless the file orders it already. */
export function jobLines(
  { group, members }: DraftedRole,
  servers: readonly DraftedRole[],
  { project }: ClusterFile,
): string[] {
  const { name, isJob, dependsOn } = members[0]!.service;
  if (isJob) return [];
  const code = new Map<string, Literal>([['job', true]]);
  if (
    !project.services.some(
      (other) => dependsOn.includes(other.name) || other.dependsOn.includes(name),
    )
  )
    code.set(
      'dependsOn',
      servers.map((role) => role.group.name),
    );
  return [
    `${fieldName(group.name)}: ${printLiteral(code, '', Infinity)}, ${guess('it sets the cluster up, and exits')}`,
  ];
}
