/** The fields of a partition, which has a shape, groups, or a wiring. */
import { z } from 'zod';
import { clientsHost } from '../src/core/model/ids.ts';
import type { FaultSchema } from '../src/core/seams/fault-schema.ts';
import { shapeNames } from './partition-roles.ts';
import { partitionShapeNames } from './partition-shapes.ts';
import { orderFields, rankedFields, switchField } from './schema/common.ts';

export const partitionModes = ['blackhole', 'disconnect'] as const;

export const partitionSchema: FaultSchema = {
  variants(names) {
    const nodes = z.array(names.node);
    const links = z.array(z.string());
    const mode = z.enum(partitionModes).describe('drops data silently, or closes connections');
    const shapes = names.hasRoles ? shapeNames : partitionShapeNames;
    const byShape = {
      ...rankedFields({
        shape: z.enum(shapes).describe('how the nodes of `order` are divided'),
        ...orderFields(names),
        alsoFrom: nodes.optional().describe('nodes of other roles that a lone node loses too'),
      }),
      mode,
      others: z.array(names.role).optional().describe('the roles that `node-from-role` tries'),
    };
    const byGroups = {
      groups: z
        .array(z.array(names.host))
        .describe('the sides; a node of `order` that is in none is alone'),
      mode,
      replaces: switchField('ends all earlier cuts once this one is in place'),
      ...orderFields(names),
    };
    const byWiring = {
      wiring: z
        .strictObject({ cut: links, delayed: links, delayMs: z.number().min(0) })
        .describe('the directed links to cut or delay, such as `n1→n2`'),
      shape: z.enum(['chosen-links', 'held-messages']).optional().describe('its name in reports'),
      ...orderFields(names),
    };
    return [byShape, byGroups, byWiring];
  },
  implied: ({ groups }) =>
    Array.isArray(groups) ? { order: groups.flat().filter((host) => host !== clientsHost) } : {},
};
