/**
 * Infers the ports of a role, which is one Compose service or a cluster of them. In Compose every
 * port of a service is reachable, declared or not, but dsp needs a proxy for each.
 */
import { isDeepStrictEqual } from 'node:util';
import { present } from '../../core/data/present.ts';
import { commonPortsOf, type Listening, type InferredPorts } from './common-ports.ts';
import type { DockerfileStage } from './dockerfile.ts';
import type { Group } from './groups.ts';
import { knownImage } from './images.ts';
import { hasClusterSettings } from './kinship.ts';
import { portsOfMembers } from './member-ports.ts';
import { usualPortsOf } from './server-ports.ts';
import type { Service } from './service.ts';

export interface RoleListening extends Listening {
  /** Present if the members' ports differ. `ports` are then those of the first. */
  readonly memberPorts?: ReadonlyMap<string, InferredPorts>;
}

/**
 * Returns the ports and the probe, or nothing for a job or a worker. `stage` is the role's
 * Dockerfile stage, if it is built here. `readyMadePorts` has, for each member, the client port of
 * the ready-made database that stands in for it.
 */
export function listeningOf(
  group: Group,
  services: readonly Service[],
  stage: DockerfileStage | undefined,
  readyMadePorts: readonly (number | undefined)[] = [],
): RoleListening {
  const { members } = group;
  const [first] = members;
  const common = commonPortsOf(group, services, stage, readyMadePorts[0]);
  if (members.length === 1) return common.ports ? asSingle(common, common.ports, first) : common;
  const { probe } = knownImage(first.image ?? stage?.base) ?? {};
  // Workers often share the variables of a server, and tools the image of a known one.
  const isOtherServer = probe === undefined && usualPortsOf(first, stage) !== undefined;
  const listens = common.ports ?? (isOtherServer || members.some(hasClusterSettings));
  const all = listens ? portsOfMembers(members, services, stage, readyMadePorts) : undefined;
  if (all === undefined) return common;
  const ports = all.get(first.name)!;
  const areAlike = [...all.values()].every((each) => isDeepStrictEqual(each, ports));
  return {
    ports,
    ...present(ports.peers ? { clientProbe: probe } : { probe }),
    ...(!areAlike && { memberPorts: all }),
  };
}

function asSingle(common: Listening, ports: InferredPorts, { network }: Service): Listening {
  // Compose does not require that a declared port is open.
  const optional = Object.values(ports.others ?? {});
  const udp = network.udpPorts;
  return {
    ...common,
    ports: { ...ports, ...(optional.length > 0 && { optional }), ...(udp.length > 0 && { udp }) },
  };
}
