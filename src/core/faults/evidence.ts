/**
 * The evidence of a fault: the details that a nemesis records in the history about what it did. The
 * nemeses that write it and the code that reads it share this type.
 */
import { fields } from '../data/fields.ts';

/** The fields of `schema`, and any others, which the report lists as they are. */
export type FaultEvidence = Readonly<Record<string, unknown>> & {
  readonly [Name in keyof typeof schema]?: Guarded<(typeof schema)[Name]>;
};
/** The type that a type guard checks for. */
type Guarded<Guard> = Guard extends ((value: unknown) => value is infer Type) ? Type : never;

const isString = (value: unknown) => typeof value === 'string';
const isNumber = (value: unknown) => typeof value === 'number';
const isBoolean = (value: unknown) => typeof value === 'boolean';
/** Whether it is an object, here with one field per node. `fields` returns only those unchanged. */
const isByNode = (value: unknown): value is Record<string, unknown> => fields(value) === value;
const isListOf =
  <Item>(isItem: (value: unknown) => value is Item) =>
  (value: unknown): value is readonly Item[] =>
    Array.isArray(value) && value.every(isItem);

/** A type guard for each known field. "It" is the fault. */
const schema = {
  why: isString, // Why it was skipped.
  leader: isString, // A node, or `unknown`.
  point: isString, // The crash point at which its nodes ended, in words.
  call: isString, // The call that failed or hung, in words.
  reachedBy: isListOf(isString), // The nodes that reached the point, in that order.
  reachedMsAgo: isNumber, // How long before this entry the fault took effect.
  state: isString, // The crash state in which the first of them was left.
  stateKeys: isListOf(isString), // The `SeenState.key` of each.
  hitsLeader: isBoolean, // Only if it targets the leader.
  duringStart: isBoolean, // It was active before its `start` completed, as a rolling restart is.
  custom: isBoolean, // From a user's nemesis, which may affect more than its targets.
  keepsState: isBoolean, // With `custom`: no node restarts or loses data without dsp's knowledge.
  isStaged: isBoolean, // Part of a scenario, which holds the load. The next `start` replaces it.
  cut: isListOf(isString), // Links such as `n1→n2`.
  links: isListOf(isString), // Links that are affected but not cut.
  missedDatagrams: isString, // Why it may not have affected all UDP on its links.
  sides: isListOf(isListOf(isString)), // Of a partition, the isolated side first.
  order: isListOf(isString), // The members of a role that is partitioned within itself.
  after: isByNode, // A state such as `dead`, or a reading of a clock or disk.
  struck: isByNode, // The damage, such as a `PowerLoss`.
  diskCalls: isByNode, // The call that failed or hung there, such as a `FailedCall`.
  versions: isByNode, // The version of its program that each node runs.
  shutdowns: isByNode, // How each node ended in a rolling restart.
};

/**
 * Extracts the evidence from the value of a nemesis's completion entry. A history may be damaged,
 * so known fields of the wrong type are dropped.
 */
export function evidenceOf(value: unknown): FaultEvidence {
  const evidence = { ...fields(fields(value)['evidence']) };
  for (const [name, isValid] of Object.entries(schema))
    if (!isValid(evidence[name])) delete evidence[name];
  return evidence;
}
