/**
 * Prepares the expected outcomes that the checker of `dsp explore` compares trials with.
 *
 * A subject is one request or a pair, and an actor is the index (0 or 1) of a request in it. A
 * trial runs the subject with a race or an injected failure. The references are its undisturbed
 * executions. Each reference was repeated, to show how far it can be trusted:
 *
 *     what differs between repetitions              consequence
 *     an id, a token or the clock's time            masked: a placeholder replaces the value
 *     a cell that goes up and down                  noise: its column is not compared
 *     a read or a check, even after masking         left out: the verdict lists it
 *     a status, a row, or a quantity that drifts    instability: the subject is inconclusive
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Observation, References, Subject } from '../../src/core/model/explore.ts';
import { essential, type RowFact, FactReader, subtractFacts } from './facts.ts';
import { anyValue, json, Masks, maskTimes, sortedByJson } from './masks.ts';
import { isBookkeepingColumn, delimitedWords } from './names.ts';
import { isDecimal, noisyColumnsOf } from './noise.ts';
import { Intents } from '../intent/intents.ts';
import { effectsOfRun } from './effects.ts';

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
  readonly intents: Intents;
  /**
   * The exploration was recorded without intents. It has confirmed only what its own grades
   * suspected, so other grades would leave it undecided.
   */
  readonly predatesIntents: boolean;
  /** Why the references cannot be used, if their repetitions disagree. */
  readonly instability: string | undefined;
  /** The instability is only in updated cells, which more repetitions may show to be noise. */
  readonly needsMoreRepetitions: boolean;
  /** The reads, the checks and the values of columns that vary too much to be compared. */
  readonly leftOut: Readonly<Record<'reads' | 'checks' | 'columns', readonly string[]>>;
  readonly #noisyColumns: ReadonlySet<string>;
  /** Converting rows is the costly step, and an observation is judged several times. */
  readonly #factsByRows = new WeakMap<Observation['rows'], readonly RowFact[]>();
  readonly #reader: FactReader;
  readonly #readMasks: Masks;

  constructor(subject: Subject, references: References) {
    this.subject = subject;
    this.references = references;
    this.#reader = new FactReader(references);
    this.#readMasks = learnReadMasks(references);
    this.#noisyColumns = this.#learnNoise();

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
    this.predatesIntents = references.intents === undefined;
    // Nothing is assumed without the usual effects.
    const usual = this.predatesIntents ? [] : this.alone.flatMap(effectsOfRun);
    this.intents = new Intents(references.intents ?? {}, usual);

    const mustBeStable = [nothing, ...expected];
    this.instability = mustBeStable.map((each) => this.#instabilityOf(each)).find(Boolean);
    const unstableFacts =
      this.instability === undefined
        ? []
        : mustBeStable.flatMap((each) => this.#unstableFacts(each));
    this.needsMoreRepetitions =
      unstableFacts.length > 0 && unstableFacts.every(({ kind }) => kind === 'update');
    this.leftOut = {
      columns: this.#reader.varyingPaths,
      reads: this.#unusableReads(mustBeStable),
      checks: this.#unusableChecks(mustBeStable),
    };
  }

  /** Converts an execution's rows to facts, and masks the values that varied in the references. */
  mask(observed: Observation): MaskedObservation {
    const facts = this.#factsOf(observed).filter(({ name }) => !this.#noisyColumns.has(name));
    const reads = Object.entries(observed.reads).map(
      ([name, value]) => [name, this.#normalizeRead(this.#readMasks.apply(name, value))] as const,
    );
    const byLabel = Map.groupBy(facts, ({ label }) => label);
    return { ...observed, facts, byLabel, reads: Object.fromEntries(reads) };
  }

  #factsOf({ rows }: Observation): readonly RowFact[] {
    if (!this.#factsByRows.has(rows)) this.#factsByRows.set(rows, this.#reader.factsOf(rows));
    return this.#factsByRows.get(rows)!;
  }

  /** The columns to leave out as noise, unless a request would be left with no effect. */
  #learnNoise(): Set<string> {
    const { alone, serial } = this.references;
    const noisy = new Set(
      [...alone, ...serial].flatMap((runs) =>
        noisyColumnsOf(runs.map((run) => this.#factsOf(run))),
      ),
    );
    const isOnlyNoise = (run: Observation): boolean => {
      const facts = essential(this.#factsOf(run));
      return facts.length > 0 && facts.every(({ name }) => noisy.has(name));
    };
    return alone.flat().some(isOnlyNoise) ? new Set() : noisy;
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
      const result = maskTimes(maskTokens(reads[readName]));
      return this.#normalizeRead(result);
    });
  }

  /** The checks that fail without any request, or in only some repetitions of a reference. */
  #unusableChecks(mustBeStable: readonly Repetitions[]): string[] {
    const failed = new Set(mustBeStable.flat().flatMap(({ broken }) => Object.keys(broken)));
    const isFlaky = (name: string): boolean =>
      mustBeStable.some((repetitions) => varies(repetitions, ({ broken }) => name in broken));
    return [...failed].filter((name) => name in this.nothing.broken || isFlaky(name));
  }

  /** A read is a list of responses. Their statuses stay, even if a column `status` is ignored. */
  #normalizeRead(read: unknown): unknown {
    if (!Array.isArray(read)) return this.#normalize(read);
    const normalized = read.map((response: unknown) => {
      const { status, body } = fields(response);
      const isHttp = status !== undefined && body !== undefined;
      return isHttp ? { status, body: this.#normalize(body) } : this.#normalize(response);
    });
    return sortedByJson(normalized);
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
      return `explore.settled did not become true after an undisturbed run of ${id}`;
    const cause = 'the service may keep state that survives the reset, such as a cache';
    if (varies(repetitions, statusesOf))
      return `two serial runs of ${id} got ${repetitions.map(statusesOf).join(', then ')}; ${cause}`;
    const facts = this.#unstableFacts(repetitions);
    if (facts.length === 0) return undefined;
    return `two serial runs of ${id} differ in ${namesOf(facts).join(', ')}; ${cause}. If it varies by design, add ${ignoreLineOf(facts)}`;
  }

  /** The facts that vary between the repetitions of one reference, and make it unusable. */
  #unstableFacts(repetitions: Repetitions): RowFact[] {
    const first = firstOf(repetitions);
    const unequal = repetitions.slice(1).flatMap((each) => differingFacts(first, each));
    // Incidental facts are bookkeeping, such as sessions, and `essential` drops them. They
    // often depend on timers, so they count only if the requests change nothing else.
    const isAllIncidental = this.alone.every((each) => essential(each.facts).length === 0);
    return [...this.#maskedQuantities(first), ...(isAllIncidental ? unequal : essential(unequal))];
  }

  /**
   * A balance that the service caches goes 10, 20, 30 in the repetitions. It is then masked, and
   * looks stable, but the mask would hide each lost update. Such a cell held a number before.
   */
  #maskedQuantities(run: MaskedObservation): RowFact[] {
    return essential(run.facts)
      .filter((fact) => fact.value === anyValue && this.isQuantity(fact, fact.before))
      .filter((fact) => !this.#isUndeclaredId(fact, run));
  }

  /** Whether the value is a number that can be added up, as opposed to a declared id. */
  isQuantity({ table, column }: RowFact, value: unknown): boolean {
    const shape = this.references.tables[table];
    const isId = shape?.references[column] !== undefined || shape?.generated.includes(column);
    return isDecimal(value) && !isId;
  }

  /** Whether a varying number is an id without a foreign key. It stays in `leftOut.columns`. */
  #isUndeclaredId({ column, unmasked }: RowFact, { rows }: Observation): boolean {
    const isNewId = rows.some(
      ({ table, before, after }) =>
        !before && this.references.tables[table]?.generated.some((id) => after?.[id] === unmasked),
    );
    return isNewId || delimitedWords(column).endsWith('_id_');
  }
}

/** Learns which parts of the reads vary between the repetitions of any reference. */
function learnReadMasks({ nothing, alone, serial, isSpaced }: References): Masks {
  const samples = [nothing, ...alone, ...serial].map((repetitions) =>
    repetitions.map(({ reads }) => Object.entries(reads)),
  );
  return new Masks(samples, isSpaced);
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
  a.facts.length === b.facts.length && subtractFacts(a.facts, b.facts).length === 0;

/** An outcome's facts about the same cell, or about new or deleted rows of the same table. */
export const factsAt = ({ byLabel }: MaskedObservation, { label }: RowFact): readonly RowFact[] =>
  byLabel.get(label) ?? [];

export const deletedRowsOf = ({ facts }: MaskedObservation): Set<RowFact['row']> =>
  new Set(facts.filter(({ kind }) => kind === 'delete').map(({ row }) => row));

/** Keeps one fact for each cell, and one for the new or the deleted rows of each table. */
export const onePerLabel = (facts: readonly RowFact[]): RowFact[] => [
  ...new Map(facts.map((fact) => [fact.label, fact])).values(),
];

export const namesOf = (facts: readonly RowFact[]): string[] =>
  [...new Set(facts.map(({ name }) => name))].toSorted();

/** The line of configuration that would exclude these facts from the comparison. */
export const ignoreLineOf = (facts: readonly RowFact[]): string =>
  `explore: { ignore: ['${namesOf(facts).join("', '")}'] }`;
