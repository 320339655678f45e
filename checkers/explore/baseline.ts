/**
 * Prepares the expected outcomes that the checker of `dsp explore` compares trials with.
 *
 * A subject is one request or a pair, and an actor is the index (0 or 1) of a request in it. A
 * trial runs the subject with a race or an injected failure. The references are its undisturbed
 * executions. Each reference ran twice, to show how far it can be trusted: what differs between the
 * two runs is masked (replaced with a placeholder), left out, or makes the subject inconclusive.
 */
import type { Observation, References, Subject } from '../../src/core/model/explore.ts';
import { essential, type RowFact, FactReader, maskTimes, subtractFacts } from './facts.ts';
import { anyValue, json, Masks, sortedByJson } from './masks.ts';
import { isBookkeepingColumn, isLabel, delimitedWords } from './names.ts';

/** An observation whose rows and reads have their varying values masked. */
export interface MaskedObservation extends Observation {
  /** One fact for each inserted row, deleted row and updated cell. */
  readonly facts: readonly RowFact[];
  /** The same facts, grouped by the cell or table that they are about. */
  readonly byLabel: ReadonlyMap<string, readonly RowFact[]>;
}

/** The repeated executions of one reference. The first one represents it. */
type Repetitions = readonly MaskedObservation[];

const firstOf = (repetitions: Repetitions): MaskedObservation => repetitions[0]!;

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
    this.#reader = new FactReader(subject, references);
    this.#readMasks = learnReadMasks(references);

    const maskAll = (repetitions: readonly Observation[]): Repetitions =>
      repetitions.map((each) => this.mask(each));
    const nothing = maskAll(references.nothing);
    const alone = references.alone.map(maskAll);
    const serial = references.serial.map(maskAll);
    const isSingleRequest = alone.length === 1;
    const expected = isSingleRequest ? alone : [...alone, ...serial];
    this.nothing = firstOf(nothing);
    this.alone = alone.map(firstOf);
    this.serial = serial.map(firstOf);
    this.expected = expected.map(firstOf);

    const mustBeStable = [nothing, ...expected];
    this.instability = mustBeStable.map((each) => this.#instabilityOf(each)).find(Boolean);
    this.leftOut = {
      reads: this.#unusableReads(mustBeStable),
      checks: this.#unusableChecks(mustBeStable),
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

  /** The reads, that is, the results of read-only actions, that cannot be compared. */
  #unusableReads(mustBeStable: readonly Repetitions[]): string[] {
    const variesAfterMasking = (name: string): boolean =>
      mustBeStable.some((repetitions) => varies(repetitions, ({ reads }) => reads[name]));
    return Object.keys(this.nothing.reads).filter(
      (name) => this.#variesWithoutRequest(name) || variesAfterMasking(name),
    );
  }

  /**
   * Whether a read changes by itself, in more than its tokens and times. This takes the raw
   * results, because the learned masks hide the very values that vary.
   */
  #variesWithoutRequest(readName: string): boolean {
    return varies(this.references.nothing, ({ reads }) => {
      const result = maskTimes(readName, maskTokens(reads[readName]));
      return this.#normalize(result);
    });
  }

  /** The checks that fail without any request, or in only some repetitions of a reference. */
  #unusableChecks(mustBeStable: readonly Repetitions[]): string[] {
    const failed = new Set(mustBeStable.flat().flatMap(({ broken }) => Object.keys(broken)));
    const isFlaky = (name: string): boolean =>
      mustBeStable.some((repetitions) => varies(repetitions, ({ broken }) => name in broken));
    return [...failed].filter((name) => name in this.nothing.broken || isFlaky(name));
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
  #instabilityOf(repetitions: Repetitions): string | undefined {
    const { id } = this.subject;
    const crash = repetitions.find((each) => each.crash !== undefined)?.crash;
    if (crash !== undefined) return `a node exited during an undisturbed run of ${id}: ${crash}`;
    if (repetitions.some(({ replies }) => replies.some((reply) => reply?.outcome === 'timeout')))
      return `${id} timed out in an undisturbed run`;
    if (repetitions.some(({ isUnsettled }) => isUnsettled))
      return `explore.settled did not come true after an undisturbed run of ${id}`;
    const cause = 'the service may keep state that survives the reset, such as a cache';
    if (varies(repetitions, statusesOf))
      return `two serial runs of ${id} got ${repetitions.map(statusesOf).join(', then ')}; ${cause}`;
    const facts = this.#unstableFacts(repetitions);
    if (facts.length === 0) return undefined;
    return `two serial runs of ${id} differ in ${namesOf(facts).join(', ')}; ${cause}. If that is harmless, add ${ignoreLineOf(facts)}`;
  }

  /** The facts that vary between the repetitions of one reference, and make it unusable. */
  #unstableFacts(repetitions: Repetitions): RowFact[] {
    const first = firstOf(repetitions);
    // A quantity that varies was masked, and the mask would hide each lost update of it.
    const maskedQuantities = essential(first.facts).filter(
      (fact) => fact.value === anyValue && this.isQuantity(fact, fact.before),
    );
    const unequal = repetitions.flatMap((each) => differingFacts(first, each));
    // Incidental facts are bookkeeping, such as an audit log, and `essential` drops them. They
    // often depend on timers, so they count only if the requests change nothing else.
    const isAllIncidental = this.alone.every((each) => essential(each.facts).length === 0);
    return [...maskedQuantities, ...(isAllIncidental ? unequal : essential(unequal))];
  }

  /** Whether the value is a number that can be added up, as opposed to an id or a status code. */
  isQuantity({ table, column }: RowFact, value: unknown): boolean {
    const shape = this.references.tables[table];
    const isId = shape?.references[column] !== undefined || shape?.generated.includes(column);
    const isNumeric = /^"?-?\d+(\.\d+)?"?$/.test(json(value));
    return isNumeric && !isId && !isLabel(column);
  }
}

/** Learns which parts of the reads vary between the repetitions of any reference. */
function learnReadMasks({ nothing, alone, serial }: References): Masks {
  const samples = [nothing, ...alone, ...serial].map((repetitions) =>
    repetitions.map(({ reads }) => Object.entries(reads)),
  );
  return new Masks(samples);
}

/** Whether `valueOf` gives different JSON for any two of the items. */
export const varies = <T>(all: readonly T[], valueOf: (each: T) => unknown): boolean =>
  new Set(all.map((each) => json(valueOf(each)))).size > 1;

/**
 * Masks the strings that look like tokens or redacted secrets. Request ids and CSRF tokens differ
 * in each response, whatever the state.
 */
const maskTokens = (value: unknown): unknown =>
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
