/** The tables of the faults' fields, from their schemas. */
import { z } from 'zod';
import { nemeses } from '../../nemeses/registry.ts';
import { linkAimFields, nodeAimFields } from '../../nemeses/schema/common.ts';
import { describeValues, isRequired } from '../../nemeses/schema/describe.ts';
import { nameTypesOf } from '../../nemeses/schema/names.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import type { FaultVariant } from '../../src/core/seams/fault-schema.ts';
import type { Nemesis } from '../../src/core/seams/nemesis.ts';
import { code, type Row } from './cells.ts';

const names = nameTypesOf({ roles: [{ name: 'node', nodes: nodeIds(3) }], hasRoles: true });
const aims = Object.entries({ nodes: nodeAimFields(names), links: linkAimFields(names) });
const columns = ['field', 'values', 'meaning'];

export const aimFieldsTable = (): readonly Row[] => [
  ['a fault of', ...columns],
  ...aims.flatMap(([label, variant]) => labelled(label, fieldRows(variant))),
];

export const faultFieldsTable = (): readonly Row[] => [
  ['nemesis', ...columns],
  ...Object.values<Nemesis>(nemeses).flatMap(({ family, schema }) =>
    schema.variants(names).flatMap((variant) => labelled(code(family), withShortAim(variant))),
  ),
];

/** One row stands for the fields of `aimFieldsTable`. */
function withShortAim(variant: FaultVariant): Row[] {
  const rows = fieldRows(variant);
  for (const [label, aim] of aims) {
    const shared = new Set(fieldRows(aim).map(String));
    const own = rows.filter((row) => !shared.has(String(row)));
    if (own.length + shared.size === rows.length)
      return [[`[those of ${label}](#targets)`, '', ''], ...own];
  }
  return rows;
}

const fieldRows = (variant: FaultVariant): Row[] =>
  Object.entries(variant).map(([name, type]) => [
    code(isRequired(type) ? name : `${name}?`),
    describeValues(type),
    z.toJSONSchema(type).description ?? '',
  ]);

const labelled = (label: string, rows: readonly Row[]): Row[] =>
  rows.map((row, index) => [index === 0 ? label : ''].concat(row));
