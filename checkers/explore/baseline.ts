/**
 * Prepares the expected outcomes that the checker of `dsp explore` compares trials with.
 *
 * A subject is one request or a pair, and an actor is the index (0 or 1) of a request in it. A
 * trial runs the subject with a race or an injected failure. The references are its undisturbed
 * executions. Each reference ran twice, to show how far it can be trusted: what differs between the
 * two runs is masked (replaced with a placeholder), left out, or makes the subject inconclusive.
 */
import type { Observation, References, Subject } from '../../src/core/model/explore.ts';
import { essential, type RowFact, FactReader, subtractFacts } from './facts.ts';
import { anyValue, json, Masks, sortedByJson } from './masks.ts';
import { isBookkeepingColumn, isLabel, delimitedWords } from './names.ts';

/** An observation whose rows and reads have their varying values masked. */
export interface MaskedObservation extends Observation {
  /** One fact for each inserted row, deleted row and updated cell. */
  readonly facts: readonly RowFact[];
  /** The same facts, grouped by the cell or table that they are about. */
  readonly byLabel: ReadonlyMap<string, readonly RowFact[]>;
}

export class ReferenceBaseline {
  readonly subject: Subject;
  readonly references: References;
  /** No request was sent. */
  readonly nothing: MaskedObservation;
  /** By actor: only that actor's request was sent. */
  readonly alone: readonly MaskedObservation[];
  /** By the actor that went first. For a single request, it was sent twice. */
  readonly serial: readonly MaskedObservation[];
  /**
   * The executions that a user may really cause. One request sent twice is not among them, because
   * that breaks any `once`, the user's check that an action takes effect only once.
   */
  readonly expected: readonly MaskedObservation[];
  /** Why the references cannot be used, if their repetitions disagree. */
  readonly instability: string | undefined;
  /** The reads and checks that are ignored, because they depend on state that is not restored. */
  readonly leftOut: Readonly<Record<'reads' | 'checks', readonly string[]>>;
  readonly #reader: FactReader;
  readonly #readMasks: Masks;

  constructor(subject: Subject, references: References) {
    this.subject = subject;
    this.references = references;
    const { nothing, alone, serial } = references;
    const observed = [nothing, ...alone, ...serial];
    this.#reader = new FactReader(subject, references);
    this.#readMasks = new Masks(
      observed.map((group) => group.map(({ reads }) => Object.entries(reads))),
    );
    // One group for each reference, with its repetitions. The first repetition represents it.
    const groups = observed.map((group) => group.map((each) => this.mask(each)));
    const firsts = groups.map(([first]) => first!);
    // For a single request, the serial group has the request twice, which is not expected.
    const expectedEndIndex = alone.length === 1 ? 2 : undefined;
    this.nothing = firsts[0]!;
    this.alone = firsts.slice(1, 1 + alone.length);
    this.serial = firsts.slice(1 + alone.length);
    this.expected = firsts.slice(1, expectedEndIndex);
    const expectedGroups = groups.slice(0, expectedEndIndex);
    this.instability = expectedGroups.map((group) => this.#instabilityOf(group)).find(Boolean);
    const failedChecks = new Set(
      expectedGroups.flat().flatMap(({ broken }) => Object.keys(broken)),
    );
    this.leftOut = {
      // A read is the result of a read-only action. It is unusable if it varies without any request
      // (tokens aside), or if it still varies after masking.
      reads: Object.keys(this.nothing.reads).filter(
        (name) =>
          varies(nothing, ({ reads }) =>
            this.#normalize(new Masks([]).apply(name, withoutTokens(reads[name]))),
          ) || expectedGroups.some((group) => varies(group, ({ reads }) => reads[name])),
      ),
      // A check is unusable if it fails without any request, or in only some repetitions.
      checks: [...failedChecks].filter(
        (name) =>
          name in this.nothing.broken ||
          expectedGroups.some((group) => varies(group, ({ broken }) => name in broken)),
      ),
    };
  }

  /** Converts an execution's rows to facts, and masks the values that varied in the references. */
  mask(observed: Observation): MaskedObservation {
    const facts = this.#reader.factsOf(observed.rows);
    const reads = Object.entries(observed.reads).map(
      ([name, value]) => [name, this.#normalize(this.#readMasks.apply(name, value))] as const,
    );
    const byLabel = Map.groupBy(facts, ({ label }) => label);
    return { ...observed, facts, byLabel, reads: Object.fromEntries(reads) };
  }

  /** Drops ignored and bookkeeping fields, and sorts lists: a reset changes the order of rows. */
  #normalize(value: unknown): unknown {
    if (Array.isArray(value)) return sortedByJson(value.map((item) => this.#normalize(item)));
    if (typeof value !== 'object' || value === null) return value;
    const ignored = new Set(
      this.references.ignore.map((name) => delimitedWords(name.split('.').at(-1)!)),
    );
    return Object.fromEntries(
      Object.entries(value)
        .filter(([name]) => !ignored.has(delimitedWords(name)) && !isBookkeepingColumn(name))
        .map(([name, item]) => [name, this.#normalize(item)]),
    );
  }

  /** Describes how the repetitions of one reference disagree, if they do. */
  #instabilityOf(group: readonly MaskedObservation[]): string | undefined {
    const { id } = this.subject;
    const crash = group.find((each) => each.crash !== undefined)?.crash;
    if (crash !== undefined) return `a node exited during an undisturbed run of ${id}: ${crash}`;
    if (group.some(({ replies }) => replies.some((reply) => reply?.outcome === 'timeout')))
      return `${id} timed out in an undisturbed run`;
    if (group.some(({ isUnsettled }) => isUnsettled))
      return `explore.settled did not come true after an undisturbed run of ${id}`;
    const cause = 'the service may keep state that survives the reset, such as a cache';
    if (varies(group, statusesOf))
      return `two serial runs of ${id} got ${group.map(statusesOf).join(', then ')}; ${cause}`;
    // Look for quantities that were masked because they vary. The mask would hide each lost update
    // of such a quantity, so the references cannot be used.
    const maskedQuantities = group[0]!.facts.filter(
      (fact) => fact.value === anyValue && !fact.isIncidental && this.isQuantity(fact, fact.before),
    );
    const unequal = group.flatMap((each) => differingFacts(group[0]!, each));
    // Incidental facts are bookkeeping, such as an audit log, and `essential` drops them. They
    // often depend on timers, so they count only if the requests change nothing else.
    const isAllIncidental = this.alone.every((each) => essential(each.facts).length === 0);
    const facts = [...maskedQuantities, ...(isAllIncidental ? unequal : essential(unequal))];
    if (facts.length === 0) return undefined;
    return `two serial runs of ${id} differ in ${namesOf(facts).join(', ')}; ${cause}. If that is harmless, add ${ignoreLineOf(facts)}`;
  }

  /** Whether the value is a number that can be added up, as opposed to an id or a status code. */
  isQuantity({ table, column }: RowFact, value: unknown): boolean {
    const shape = this.references.tables[table];
    const isId = shape?.references[column] !== undefined || shape?.generated.includes(column);
    const isNumeric = /^"?-?\d+(\.\d+)?"?$/.test(json(value));
    return isNumeric && !isId && !isLabel(column);
  }
}

/** Whether `valueOf` gives different JSON for any two of the items. */
export const varies = <T>(all: readonly T[], valueOf: (each: T) => unknown): boolean =>
  new Set(all.map((each) => json(valueOf(each)))).size > 1;

/**
 * Masks the strings that look like tokens or redacted secrets. Request ids and CSRF tokens differ
 * in each response, whatever the state.
 */
const withoutTokens = (value: unknown): unknown =>
  JSON.parse(json(value), (_, item: unknown) =>
    typeof item === 'string' ? item.replace(/^([\w+/=.-]{16,}|\[secret-\d+\])$/, anyValue) : item,
  );

export const statusesOf = ({ replies }: Observation): string =>
  replies.flatMap((reply) => reply?.status ?? []).join(' and ');

export const differingFacts = (a: MaskedObservation, b: MaskedObservation): RowFact[] => [
  ...subtractFacts(a.facts, b.facts),
  ...subtractFacts(b.facts, a.facts),
];

export const hasSameRows = (a: MaskedObservation, b: MaskedObservation): boolean =>
  differingFacts(a, b).length === 0;

/** An outcome's facts about the same cell, or about new or deleted rows of the same table. */
export const factsAt = ({ byLabel }: MaskedObservation, { label }: RowFact): readonly RowFact[] =>
  byLabel.get(label) ?? [];

/** Keeps one fact for each cell, and one for the new or the deleted rows of each table. */
export const onePerLabel = (facts: readonly RowFact[]): RowFact[] => [
  ...new Map(facts.map((fact) => [fact.label, fact])).values(),
];

export const namesOf = (facts: readonly RowFact[]): string[] =>
  [...new Set(facts.map(({ name }) => name))].toSorted();

/** The line of configuration that would exclude these facts from the comparison. */
export const ignoreLineOf = (facts: readonly RowFact[]): string =>
  `explore: { ignore: ['${namesOf(facts).join("', '")}'] }`;
