/**
 * Chooses a cluster's ports for a client that the user wrote. dsp cannot tell which protocol that
 * speaks, and existing configurations rely on the port that `plainPortsOf` finds. So the names of
 * settings, such as `RAFT_PORT`, do not overrule that port while every member may listen at it.
 */
import { type InferredPorts, plainPortsOf } from '../project/common-ports.ts';
import type { DockerfileStage } from '../project/dockerfile.ts';
import { knownImage } from '../project/images.ts';
import { listenersOf } from '../project/listeners.ts';
import type { RoleListening } from '../project/listening.ts';
import { advertisedListenersOf, usualPortsOf } from '../project/server-ports.ts';
import type { Service } from '../project/service.ts';
import { type Group, uniformGroups } from '../project/uniform-groups.ts';
import { unique } from '../project/values.ts';

/** `likely` is the result of `listeningOf` for the other arguments. */
export function withFirstPorts(
  likely: RoleListening,
  { members }: Group,
  services: readonly Service[],
  stage: DockerfileStage | undefined,
  readyMadePorts: readonly (number | undefined)[] = [],
): RoleListening {
  if (members.length === 1 || likely.ports === undefined) return likely;
  const parts = uniformGroups(services).filter((part) => members.includes(part.members[0]));
  const memberPorts = new Map<string, InferredPorts>();
  let isChanged = false;
  for (const part of parts) {
    const readyMadePort = readyMadePorts[members.indexOf(part.members[0])];
    const client = plainPortsOf(part, services, stage, readyMadePort).ports?.client;
    for (const member of part.members) {
      const ports = likely.memberPorts?.get(member.name) ?? likely.ports;
      if (client === undefined || !mayListenAt(client, member, ports, stage)) return likely;
      // A service that could be a role of its own offers clients every port that it declares.
      const changed = withClientPort(ports, client, part.members.length === 1 ? member.ports : []);
      isChanged ||= changed !== ports;
      memberPorts.set(member.name, changed);
    }
  }
  return isChanged ? { ...likely, ports: memberPorts.get(members[0].name)!, memberPorts } : likely;
}

function mayListenAt(
  port: number,
  member: Service,
  { client, optional = [] }: InferredPorts,
  stage: DockerfileStage | undefined,
): boolean {
  const listeners = [...listenersOf(member), ...advertisedListenersOf(member)];
  if ([client, ...member.ports, ...listeners.map((each) => each.port)].includes(port)) return true;
  // Members on one host cannot all have the port of their image.
  if (member.network.mode === 'host' || usualPortsOf(member, stage)?.configured) return false;
  return optional.includes(port) || knownImage(member.image ?? stage?.base)?.port === port;
}

function withClientPort(
  ports: InferredPorts,
  client: number,
  declared: readonly number[],
): InferredPorts {
  const offered = [ports.client, ...Object.values(ports.others ?? {})];
  if (client === ports.client && declared.every((port) => offered.includes(port))) return ports;
  const others = [...offered, ...declared].filter((port) => port !== client);
  return {
    ...ports,
    client,
    others: Object.fromEntries(others.map((port) => [`port${port}`, port])),
    optional: unique([...(ports.optional ?? []), client, ...others]),
  };
}
