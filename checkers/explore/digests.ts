/**
 * Reduces the changes of a table with many changed rows to a digest: one sample of each class of
 * rows (`row-classes.ts`), with the number of rows that it stands for. The oracle compares digests,
 * and the history records them.
 *
 * All executions that are compared must have the same samples. If a trial sets some rows apart,
 * such as the one whose update was lost, it gets its own copy of the references with those rows.
 * A digest has no hash, from which a secret could be guessed.
 */
import { fields } from '../../src/core/data/fields.ts';
import { present } from '../../src/core/data/present.ts';
import type {
  Observation,
  References,
  RowRepeats,
  RowChange,
  Trial,
} from '../../src/core/model/explore.ts';
import { contentOf, FactReader, type ReadRow, type RowFact } from './facts.ts';
import { RowClasses, type RowNumbers, unsorted } from './row-classes.ts';
import { isSymbolOrMask } from './symbols.ts';

type Rows = Observation['rows'];

export type TrialRows = Omit<Trial, 'disturbance'>;

/** With more changed rows in one execution, a table is large. */
export const plainRowsMax = 200;

/** What is kept of one execution's rows, besides the rows themselves. */
interface SortedRows {
  readonly numbers: RowNumbers;
  /** The cells that hold the id of a new row, as symbols. That row may not become a sample. */
  readonly symbols: ReadonlyMap<RowChange, NonNullable<ReadRow['symbols']>>;
  readonly repeats: Record<string, RowRepeats> | undefined;
}

/** Returns the references themselves if no table is large, or if they are a digest already. */
export const digestReferences = (references: References): References =>
  digesterOf(references, [])?.digestReferences(references) ?? references;

/** The result has `references` if it cannot be compared with those of `digestReferences`. */
export const digestTrial = <T extends TrialRows>(references: References, trial: T): T =>
  trial.references
    ? trial
    : (digesterOf(references, observationsOfTrial(trial))?.digestTrial(references, trial) ?? trial);

/** By the rows of the last reference. The history gets copies of the references with those rows. */
const digesters = new WeakMap<Rows, Digester>();

function digesterOf(references: References, others: readonly Observation[]): Digester | undefined {
  if (references.digest) return undefined;
  const all = observationsOf(references);
  const tables = largeTablesOf([...all, ...others]);
  if (tables.size === 0) return undefined;
  if (tables.size > largeTablesOf(all).size) return new Digester(references, tables, false);
  const { rows } = all.at(-1)!;
  if (!digesters.get(rows)?.isOf(references))
    digesters.set(rows, new Digester(references, tables, true));
  return digesters.get(rows);
}

class Digester {
  readonly #tables: ReadonlySet<string>;
  /** False if a table is large only in a trial. */
  readonly #isSharedByTrials: boolean;
  readonly #reader: FactReader;
  readonly #classes = new RowClasses();
  readonly #references = new Map<Rows, SortedRows>();
  /** A trial is judged several times and then recorded, so the latest result is kept. */
  #latest: (Sampling & { readonly trialRows: readonly Rows[] }) | undefined;
  readonly #sampling: Sampling;

  constructor(references: References, tables: ReadonlySet<string>, isSharedByTrials: boolean) {
    this.#tables = tables;
    this.#isSharedByTrials = isSharedByTrials;
    this.#reader = new FactReader(references);
    for (const { rows } of observationsOf(references))
      this.#references.set(rows, this.#sort(rows, this.#classes));
    this.#sampling = new Sampling(this.#classes, this.#references, tables);
  }

  isOf(references: References): boolean {
    const rows = new Set(observationsOf(references).map((each) => each.rows));
    return rows.size === this.#references.size && rows.isSubsetOf(this.#references);
  }

  digestReferences(references: References, sampling = this.#sampling): References {
    const digestAll = (runs: readonly Observation[]) => runs.map((run) => sampling.digest(run));
    return {
      ...references,
      nothing: digestAll(references.nothing),
      alone: references.alone.map(digestAll),
      serial: references.serial.map(digestAll),
      digest: this.#reader.learned,
    };
  }

  digestTrial<T extends TrialRows>(references: References, trial: T): T {
    const sampling = this.#samplingWith(observationsOfTrial(trial).map(({ rows }) => rows));
    const { observed, again, unrecovered, deferred } = trial;
    const isComparable = this.#isSharedByTrials && sampling.hasSamplesOf(this.#sampling);
    return {
      ...trial,
      observed: sampling.digest(observed),
      ...present({
        again: again && sampling.digest(again),
        unrecovered: unrecovered && sampling.digest(unrecovered),
        deferred: deferred && sampling.digest(deferred),
        references: isComparable ? undefined : this.digestReferences(references, sampling),
      }),
    };
  }

  #samplingWith(trialRows: readonly Rows[]): Sampling {
    const latestRows = this.#latest?.trialRows;
    if (latestRows?.length === trialRows.length && latestRows.every((r, i) => r === trialRows[i]))
      return this.#latest!;
    const classes = new RowClasses(this.#classes);
    const sorted = new Map(this.#references);
    for (const rows of trialRows) sorted.set(rows, this.#sort(rows, classes));
    this.#latest = Object.assign(new Sampling(classes, sorted, this.#tables), { trialRows });
    return this.#latest;
  }

  #sort(rows: Rows, classes: RowClasses): SortedRows {
    const read = this.#reader.read(rows, this.#tables);
    const factsOf = (row: RowChange): readonly RowFact[] | undefined => {
      const facts = this.#tables.has(row.table) ? read.get(row)?.facts : undefined;
      return facts?.length ? facts : undefined;
    };
    const numbers = classes.add(rows.map(factsOf));
    const symbols = new Map<RowChange, NonNullable<ReadRow['symbols']>>();
    for (const [row, each] of read) if (each.symbols) symbols.set(row, each.symbols);
    const inserts = rows.flatMap((row) => (row.before ? [] : (factsOf(row) ?? [])));
    const repeats = Array.from(
      Map.groupBy(inserts, ({ table }) => table),
      ([table, facts]) => [table, repeatsOf(facts)] as const,
    );
    return {
      numbers,
      symbols,
      repeats: repeats.length > 0 ? Object.fromEntries(repeats) : undefined,
    };
  }
}

/** One choice of samples, for all the executions that have been sorted. */
class Sampling {
  readonly #sizesBySample: ReadonlyMap<number, number>;
  readonly #sorted: ReadonlyMap<Rows, SortedRows>;
  readonly #tables: ReadonlySet<string>;

  constructor(
    classes: RowClasses,
    sorted: ReadonlyMap<Rows, SortedRows>,
    tables: ReadonlySet<string>,
  ) {
    this.#sizesBySample = classes.sizesBySample;
    this.#sorted = sorted;
    this.#tables = tables;
  }

  /** Classes only ever split, so equal numbers of them mean equal classes. */
  hasSamplesOf(base: Sampling): boolean {
    return this.#sizesBySample.size === base.#sizesBySample.size;
  }

  digest(observed: Observation): Observation {
    const { numbers, symbols, repeats } = this.#sorted.get(observed.rows)!;
    const withSymbols = (row: RowChange): RowChange =>
      symbols.has(row) ? { ...row, after: { ...row.after, ...symbols.get(row) } } : row;
    const large = largeTablesOf([observed]).intersection(this.#tables);
    const samples = new Map<number, RowChange & { count: number }>();
    const rows: RowChange[] = [];
    for (const [index, row] of observed.rows.entries()) {
      const number = numbers[index]!;
      // A row of a large table is unsorted if it is ignored, or if only its clock has moved.
      if (number === unsorted && !large.has(row.table)) rows.push(withSymbols(row));
      const size = this.#sizesBySample.get(number);
      if (size === undefined) continue;
      if (!samples.has(number)) {
        samples.set(number, { ...withSymbols(row), count: 0 });
        rows.push(samples.get(number)!);
      }
      samples.get(number)!.count += size;
    }
    return { ...observed, rows, ...present({ repeats }) };
  }
}

function repeatsOf(inserts: readonly RowFact[]): RowRepeats {
  const repeatsIn = (values: readonly unknown[]): number => values.length - new Set(values).size;
  const isPlain = (value: unknown): boolean => typeof value !== 'object' && !isSymbolOrMask(value);
  const columns = Object.keys(fields(inserts[0]!.value)).map((column) => {
    const values = inserts.map(({ value }) => fields(value)[column]);
    return [column, repeatsIn(values.filter(isPlain))] as const;
  });
  return { rows: repeatsIn(inserts.map(contentOf)), values: Object.fromEntries(columns) };
}

const largeTables = new WeakMap<Rows, readonly string[]>();

const largeTablesOf = (observations: readonly Observation[]): Set<string> =>
  new Set(
    observations.flatMap(({ rows }) => {
      if (rows.length <= plainRowsMax) return [];
      if (!largeTables.has(rows)) {
        const byTable = [...Map.groupBy(rows, ({ table }) => table)];
        const large = byTable.filter(([, { length }]) => length > plainRowsMax);
        largeTables.set(
          rows,
          large.map(([table]) => table),
        );
      }
      return largeTables.get(rows)!;
    }),
  );

const observationsOf = ({ nothing, alone, serial }: References): Observation[] =>
  [nothing, ...alone, ...serial].flat();

const observationsOfTrial = ({
  observed,
  again,
  unrecovered,
  deferred,
}: TrialRows): Observation[] =>
  [observed, again, unrecovered, deferred].filter((each) => each !== undefined);
