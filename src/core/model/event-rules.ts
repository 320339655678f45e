/** Rules over the events of a user's nodes: as users write them, and as plans record them. */

type Names = string | readonly string[];

/**
 * One claim about the events that nodes log. `by` names the fields whose values make a key, and
 * each key is judged separately. `node` there is the node that logged the event, and `process` one
 * start of it.
 */
export type EventRule = NeverDecreasesRule | NeverChangesRule | OneAtATimeRule | EveryGetsRule;

interface NeverDecreasesRule {
  /** A field with a number, such as `ballot`. */
  readonly neverDecreases: string;
  /** The events that have the field. */
  readonly in: Names;
  readonly by: Names;
  /**
   * What a dot means. `3.10` is below `3.9` as a `decimal`, and above it in `parts`, such as a
   * round and a node [only what goes back in both is a violation].
   */
  readonly as?: 'decimal' | 'parts';
}

interface NeverChangesRule {
  /** A field, such as `outcome`. */
  readonly neverChanges: string;
  /** The events that have the field. */
  readonly in: Names;
  readonly by: Names;
}

interface OneAtATimeRule {
  /** The event with which a node becomes the holder. Its `generation` is used if it has one. */
  readonly oneAtATime: string;
  /** The event with which the holder begins a piece of work. */
  readonly acts?: string;
  /** The events with which it stops being the holder. */
  readonly until?: Names;
  /** The fields that name the lock [one lock]. */
  readonly by?: Names;
  /** The lock may stay free, so no holder has to return after a fault [false]. */
  readonly onDemand?: boolean;
}

interface EveryGetsRule {
  /** The event that begins something, such as a vote. */
  readonly every: string;
  /** The events that end it. */
  readonly gets: Names;
  readonly by: Names;
}

export type PlannedRule = ValueRule | HolderRule | CompletionRule;

interface NamedRule {
  readonly name: string;
  readonly by: readonly string[];
  /** The event group whose nodes it judges; absent for all nodes. */
  readonly group?: string;
  /** The workload checks nothing, so the run is `unknown` if this has no data either. */
  readonly isRequired?: true;
}

export interface ValueRule extends NamedRule {
  readonly kind: 'never-decreases' | 'never-changes';
  readonly field: string;
  readonly events: readonly string[];
  /** Nothing is judged until the first of `events` has been seen. */
  readonly needsFirst?: true;
  /** What a dot in a number means [decimal]. */
  readonly notation?: 'decimal' | 'parts' | 'either';
}

export interface HolderRule extends NamedRule {
  readonly kind: 'one-at-a-time';
  readonly acquired: string;
  readonly acted: readonly string[];
  readonly released: readonly string[];
  /** The field that grows with each holder. An event may lack it. */
  readonly generation: string;
  readonly isOnDemand: boolean;
}

export interface CompletionRule extends NamedRule {
  readonly kind: 'every-gets';
  readonly begun: string;
  readonly ended: readonly string[];
}

/** The words in `by` that are not fields. */
export const keyWords: readonly string[] = ['node', 'process'];

/** The name of the checker that judges a user's rule, which its option `rule` has. */
export const ruleChecker = 'rule';

/** Results list a user's rules under this name, like the invariants of a pattern. */
export const userRules = 'rules';

export function plannedRule(name: string, rule: EventRule): PlannedRule {
  const named = { name, by: listOf(rule.by) };
  if ('every' in rule)
    return { ...named, kind: 'every-gets', begun: rule.every, ended: listOf(rule.gets) };
  if ('neverChanges' in rule)
    return { ...named, kind: 'never-changes', field: rule.neverChanges, events: listOf(rule.in) };
  if ('neverDecreases' in rule) {
    const { neverDecreases: field, as: notation = 'either' } = rule;
    return { ...named, kind: 'never-decreases', field, events: listOf(rule.in), notation };
  }
  return {
    ...named,
    kind: 'one-at-a-time',
    acquired: rule.oneAtATime,
    acted: listOf(rule.acts),
    released: listOf(rule.until),
    generation: 'generation',
    isOnDemand: rule.onDemand === true,
  };
}

const listOf = (names: Names = []): readonly string[] => [names].flat();

/** The first is the one that begins what the rule is about. */
export function eventsOfRule(rule: PlannedRule): readonly string[] {
  if (rule.kind === 'every-gets') return [rule.begun, ...rule.ended];
  if (rule.kind !== 'one-at-a-time') return rule.events;
  return [...new Set([rule.acquired, ...rule.acted, ...rule.released])];
}

/** A rule that only compares generations, such as the owners of partitions, has no lock to lose. */
export const hasSteps = (rule: PlannedRule): boolean =>
  rule.kind !== 'one-at-a-time' || rule.acted.length + rule.released.length > 0;

export const keyFieldsOf = ({ by }: PlannedRule): readonly string[] =>
  by.filter((name) => !keyWords.includes(name));

/** The fields that each of its events needs. */
export const fieldsOfRule = (rule: PlannedRule): readonly string[] => [
  ...keyFieldsOf(rule),
  ...('field' in rule ? [rule.field] : []),
];

/** The claim, in one clause. */
export function claimOfRule(rule: PlannedRule): string {
  const scope = rule.by.length === 0 ? '' : `, for each ${rule.by.join(' and ')}`;
  if (rule.kind === 'one-at-a-time') return `one node at a time holds ${rule.acquired}${scope}`;
  if (rule.kind === 'every-gets')
    return `every ${rule.begun} gets ${rule.ended.join(' or ')}${scope}`;
  return `${rule.field} in ${rule.events.join(' and ')} ${rule.kind.replace('-', ' ')}${scope}`;
}
