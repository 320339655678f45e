/**
 * Turns the fields that a script gives into a whole fault.
 *
 * A fault that has all its required fields stays as it is, and draws nothing. Otherwise the missing
 * fields come from the nemesis's own generator. Not every drawn fault will do: the target `leader`
 * must not get the nodes of a role without a leader. So faults are drawn until one agrees with the
 * given choices, and failing that the closest is taken.
 */
import { fields } from '../../src/core/data/fields.ts';
import { usageError } from '../../src/core/errors.ts';
import { onNemesis } from '../../src/core/generator/on-threads.ts';
import { simulate } from '../../src/core/generator/simulate.ts';
import { declaredRolesIn } from '../../src/core/model/seen-traffic.ts';
import { ok } from '../../src/core/seams/client.ts';
import type { FaultFields, FaultVariant } from '../../src/core/seams/fault-schema.ts';
import type { Nemesis, NemesisContext } from '../../src/core/seams/nemesis.ts';
import { shown } from '../../src/core/text/shown.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { variantsAccepting } from './check.ts';
import { isRequired } from './describe.ts';
import { type ClusterNames, nameTypesOf } from './names.ts';

/** A value that was copied from the completion of a `start` also has these. */
const resultFields = new Set(['evidence', 'effect']);
/** The choices on which other fields depend. */
const choiceFields = ['role', 'target', 'shape', 'mode'];
/** These are drawn for one `order`, and are wrong for any other. */
const fieldsOfOrder = new Set(['role', 'order', 'fallbacks', 'alsoFrom', 'peer']);
/** Enough virtual time for about a hundred faults. */
const drawSeconds = 400;

/** Throws a usage error for a wrong field. `contextOf` is called only if something is drawn. */
export function completeFault(
  nemesis: Nemesis,
  value: unknown,
  names: ClusterNames,
  contextOf: () => NemesisContext,
): FaultFields {
  const { family, schema } = nemesis;
  const given = givenFields(family, value ?? {});
  const variants = variantsAccepting(family, schema.variants(nameTypesOf(names)), given);
  const isWhole = variants.some((variant) => missingIn(variant, given).length === 0);
  if (isWhole && Object.keys(given).length > 0) return given;

  const context = contextOf();
  const aim = impliedAim(given, names, context);
  // Only a replicated role draws `leader`, and only there can a node get its lost data back.
  const losesData = given['disk'] === 'empty' || given['truncates'] === true;
  const wanted: FaultFields = { ...(losesData && { target: 'leader' }), ...aim, ...given };
  let closest: { readonly fault: FaultFields; readonly distance: number } | undefined;
  for (const drawn of drawFaults(nemesis, context)) {
    const implied = { ...aim, ...schema.implied?.(given, drawn) };
    const supplied = { ...usablePart(drawn, { ...implied, ...given }), ...implied };
    const fault = variants.map((variant) => fill(variant, given, supplied)).find(Boolean);
    if (fault === undefined) continue;
    const distance = choiceFields.filter(
      (name) => name in wanted && name in drawn && wanted[name] !== drawn[name],
    ).length;
    if (distance === 0) return fault;
    if (closest === undefined || distance < closest.distance) closest = { fault, distance };
  }
  if (closest !== undefined) return closest.fault;
  throw usageError(
    `${family} also needs ${missingIn(variants[0]!, given).join(', ')}`,
    'see docs/reference/fault-fields.md',
  );
}

function givenFields(family: string, value: unknown): FaultFields {
  if (value instanceof Promise)
    throw usageError(`the fields of ${family} are a promise`, 'add await');
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw usageError(`the fields of ${family} are ${shown(value)}, not an object`);
  const all = fields(value);
  return selectFields(all, (name) => all[name] !== undefined && !resultFields.has(name));
}

const missingIn = (variant: FaultVariant, fault: FaultFields): string[] =>
  Object.keys(variant).filter((name) => !(name in fault) && isRequired(variant[name]!));

/** A script that names nodes means those nodes, and one that names a role means its nodes. */
function impliedAim(
  { order, role, senders }: FaultFields,
  { roles }: ClusterNames,
  { nodes, topology, random }: NemesisContext,
): FaultFields {
  if (Array.isArray(order)) {
    const common = topology?.roles.find((each) =>
      (order as typeof nodes).every((node) => each.nodes.includes(node)),
    );
    return { target: 'all', ...(common && { role: common.name }) };
  }
  if (typeof role !== 'string') return senders === undefined ? {} : { target: 'all', order: nodes };
  const members = roles
    .filter(({ name }) => declaredRolesIn(role).includes(name))
    .flatMap((each) => each.nodes.filter((node) => nodes.includes(node)));
  if (members.length === 0) throw usageError(`the role ${role} allows no faults`);
  return { order: random.fork('members').shuffle(members) };
}

/** The run's options come first, but may rule out what the script asks for. */
function* drawFaults(nemesis: Nemesis, context: NemesisContext): Iterable<FaultFields> {
  for (const options of [context.options, {}]) {
    const { history } = simulate({
      generator: onNemesis(nemesis.family, nemesis.generator({ ...context, options })),
      clientThreads: 1,
      nemeses: [nemesis.family],
      respond: () => ({ latencyNs: nsPerSecond, completion: ok() }),
      secondsMax: drawSeconds,
    });
    for (const { type, f, value } of history.entries)
      if (type === 'invoke' && f === 'start') yield fields(value);
  }
}

function usablePart(drawn: FaultFields, fixed: FaultFields): FaultFields {
  if ('order' in fixed) return selectFields(drawn, (name) => !fieldsOfOrder.has(name));
  const choice = ['target', 'shape'].find((name) => name in fixed);
  const { fallbacks, ...rest } = drawn;
  if (choice === undefined || !Array.isArray(fallbacks)) return drawn;
  // A fallback replaces the choice, so it must have made the same one.
  const alike = fallbacks.filter((each) => fields(each)[choice] === fixed[choice]);
  return { ...rest, ...(alike.length > 0 && { fallbacks: alike }) };
}

/** Undefined if a required field is neither given nor supplied. */
function fill(
  variant: FaultVariant,
  given: FaultFields,
  supplied: FaultFields,
): FaultFields | undefined {
  const fits = (name: string): boolean => variant[name]?.safeParse(supplied[name]).success === true;
  const fault = { ...selectFields(supplied, fits), ...given };
  return missingIn(variant, fault).length === 0 ? fault : undefined;
}

const selectFields = (all: FaultFields, keeps: (name: string) => boolean): FaultFields =>
  Object.fromEntries(Object.entries(all).filter(([name]) => keeps(name)));
