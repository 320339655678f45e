/** The names of one cluster, as types for the schemas of faults. */
import { z } from 'zod';
import { clientsHost } from '../../src/core/model/ids.ts';
import { declaredRolesIn } from '../../src/core/model/seen-traffic.ts';
import type { RoleNodes } from '../../src/core/model/topology.ts';
import type { NameTypes } from '../../src/core/seams/fault-schema.ts';
import { parsedString } from './common.ts';

export interface ClusterNames extends Pick<NameTypes, 'hasRoles'> {
  readonly roles: readonly Pick<RoleNodes, 'name' | 'nodes'>[];
}

export function nameTypesOf({ roles, hasRoles }: ClusterNames): NameTypes {
  const nodes = roles.flatMap((role) => role.nodes);
  const isDeclared = (name: string): boolean => roles.some((role) => role.name === name);
  return {
    hasRoles,
    node: z.enum(nodes).meta({ title: 'a node' }),
    host: z.enum([...nodes, clientsHost]).meta({ title: `a node or \`${clientsHost}\`` }),
    // A joint role has the names of several.
    role: parsedString('a role of the system', (name) => declaredRolesIn(name).every(isDeclared)),
  };
}
