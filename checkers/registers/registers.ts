/**
 * Parses reads, writes and compare-and-sets of registers into *steps*: what each operation
 * observed, and what it wrote. The checkers of causal and sequential consistency and of session
 * guarantees work on steps.
 *
 * Values are unique per key, so that a value identifies its write. A key with a value that was
 * written twice is left out, because its reads are ambiguous. Also left out are failed operations,
 * reads without a result, and unknown writes that were never read, because they may not have
 * happened.
 *
 * A write of unknown outcome may take effect at any later time. So no step follows it, though its
 * process may continue:
 *
 *   process 0: write 1 (unknown), write 2
 *   process 1: read 2, read 1           <- the first write was delayed, so this is allowed
 */
import { addTo } from '../claims/groups.ts';
import type { Key, ProcessId } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { beganAfter, violation } from '../claims/findings.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { atom, type Atom, describeAtom } from '../linearizability/models/values.ts';

export const registerFunctions = ['read', 'write', 'compare-and-set', 'cas'] as const;

export type ObjectKey = Key | undefined;

export interface RegisterStep extends Effect {
  /**
   * The steps of a session follow one another. A write of unknown outcome gets a separate session,
   * unless it is its process's last step.
   */
  readonly session: number;
  /** The previous step of the same process that this one is known to follow. */
  readonly follows: RegisterStep | undefined;
}

/** What one operation observed and wrote. An `Atom` is a value that compares with `===`. */
interface Effect {
  readonly operation: Operation;
  readonly key: ObjectKey;
  readonly observed?: Atom;
  readonly written?: Atom;
}

export interface RegisterHistory {
  /** In the order of their invocations. */
  readonly steps: readonly RegisterStep[];
  /** Reads of values that were never written. Their steps observe nothing. */
  readonly findings: readonly Finding[];
  /** Keys with a value that was written twice. */
  readonly ambiguous: ReadonlySet<ObjectKey>;
}

/**
 * `initial` is the value of each register before any write. Throws a `data` error for an operation
 * that is not a register's.
 */
export function registersOf(operations: readonly Operation[], initial: Atom): RegisterHistory {
  const raw = operations.map(effectOf);
  const writers = writersOf(raw);
  const findings: Finding[] = [];
  const observedNames = new Set<string>();
  for (const step of raw) {
    if (step.observed === undefined || step.operation.outcome !== 'ok') continue;
    const { finding, names } = originOf(step, initial, writers);
    if (finding === undefined) for (const name of names) observedNames.add(name);
    else findings.push(finding);
  }
  // The invocation indexes of the operations whose observed value has no write.
  const unexplained = new Set(findings.map(({ entries }) => entries[0]));
  const ambiguous = ambiguousKeys(initial, writers);
  const usable = raw
    .filter(({ key }) => !ambiguous.has(key))
    .filter((effect) => happened(effect, observedNames))
    .map((effect) =>
      unexplained.has(effect.operation.invokeIndex) ? withoutObservation(effect) : effect,
    );
  return { steps: inSessions(usable), findings, ambiguous };
}

/**
 * Whether any observation saw a write, or could have seen one. A write of unknown outcome has a
 * step only if it was read.
 */
export function observesWrites(steps: readonly RegisterStep[]): boolean {
  const write = steps.find(({ written }) => written !== undefined);
  return steps.some(
    ({ operation, observed }) =>
      write !== undefined &&
      observed !== undefined &&
      (operation.completeIndex ?? Infinity) > write.operation.invokeIndex,
  );
}

/** Returns a string that identifies a value of a key, for use in sets and maps. */
export const versionNameOf = (key: ObjectKey, value: Atom): string =>
  JSON.stringify([key ?? null, value]);

/** Assigns each effect to a session, and links it to the step that it follows. */
function inSessions(effects: readonly Effect[]): RegisterStep[] {
  const finalEffectOf = new Map(effects.map((effect) => [effect.operation.process, effect]));
  const previousStepOf = new Map<ProcessId, RegisterStep>();
  let sessions = 0;
  return effects.map((effect) => {
    const { process, outcome } = effect.operation;
    const follows = previousStepOf.get(process);
    // A write of unknown outcome may take effect after the process's later steps, so it gets a new
    // session and none of them follows it.
    const isApart = outcome === 'info' && finalEffectOf.get(process) !== effect;
    const session = isApart ? undefined : follows?.session;
    const step = { ...effect, session: session ?? sessions++, follows };
    if (!isApart) previousStepOf.set(process, step);
    return step;
  });
}

function effectOf(operation: Operation): Effect {
  const { key, f, input, output, outcome } = operation;
  switch (f) {
    case 'read':
      return outcome === 'ok' ? { operation, key, observed: atom(output) } : { operation, key };
    case 'write':
      return { operation, key, written: atom(input) };
    default: {
      const [from, to] = fromTo(operation);
      return { operation, key, observed: atom(from), written: atom(to) };
    }
  }
}

function fromTo(operation: Operation): readonly [unknown, unknown] {
  const { input } = operation;
  if (Array.isArray(input) && input.length === 2) return input as [unknown, unknown];
  if (typeof input === 'object' && input !== null && 'from' in input && 'to' in input)
    return [input.from, input.to];
  throw unexpectedValueError(operation, input, '[from, to]');
}

/** The writes of each value, by `versionNameOf`. */
type Writers = ReadonlyMap<string, readonly Effect[]>;

/** Includes failed writes: a read of their values is worth reporting. */
function writersOf(effects: readonly Effect[]): Writers {
  const writers = new Map<string, Effect[]>();
  for (const effect of effects) {
    if (effect.written === undefined) continue;
    addTo(writers, versionNameOf(effect.key, effect.written), effect);
  }
  return writers;
}

const mayHaveHappened = ({ operation }: Effect): boolean => operation.outcome !== 'fail';

/** A value that is written twice, or that is also the initial one, does not identify its write. */
function ambiguousKeys(initial: Atom, writers: Writers): ReadonlySet<ObjectKey> {
  const keys = new Set<ObjectKey>();
  for (const sameValue of writers.values()) {
    const [first, second] = sameValue.filter(mayHaveHappened);
    if (first !== undefined && (second !== undefined || first.written === initial))
      keys.add(first.key);
  }
  return keys;
}

/** Whether the effect is known to have happened. `seen` names the values that were observed. */
function happened(
  { operation, key, observed, written }: Effect,
  seen: ReadonlySet<string>,
): boolean {
  if (operation.outcome === 'info')
    return written !== undefined && seen.has(versionNameOf(key, written));
  return operation.outcome === 'ok' && (observed !== undefined || written !== undefined);
}

const withoutObservation = ({ operation, key, written }: Effect): Effect => ({
  operation,
  key,
  ...(written === undefined ? {} : { written }),
});

interface Origin {
  /** The values that must have been written for the step's observation, if it is possible. */
  readonly names: ReadonlySet<string>;
  readonly finding?: Finding;
}

/**
 * Traces an observed value back to its write. A compare-and-set of unknown outcome whose value was
 * observed has itself observed the value that it replaced, and so on.
 */
function originOf(step: Effect, initial: Atom, writers: Writers): Origin {
  const { operation } = step;
  const names = new Set<string>();
  // The compare-and-sets of unknown outcome that the trace has passed through.
  const swaps: Operation[] = [];
  for (let value: Atom = step.observed!; value !== initial;) {
    const name = versionNameOf(step.key, value);
    const all = writers.get(name) ?? [];
    const [only, ...others] = all.filter(
      (each) => mayHaveHappened(each) && each.operation.invokeIndex < operation.completeIndex!,
    );
    if (only === undefined) {
      const evidence = [operation, ...swaps, ...all.map((each) => each.operation)];
      return {
        names,
        finding: unwritten([step.observed!, value], whyNot(all, operation), evidence),
      };
    }
    if (names.has(name)) return { names, finding: circular(step.observed!, [operation, ...swaps]) };
    names.add(name);
    // Go on only if the single possible writer is such a compare-and-set.
    const isSwap = only.operation.outcome === 'info' && only.observed !== undefined;
    if (others.length > 0 || !isSwap) break;
    swaps.push(only.operation);
    value = only.observed;
  }
  return { names };
}

/** Says why none of the writes of a value can explain that it was read. */
const whyNot = (writers: readonly Effect[], read: Operation): string =>
  writers.some(mayHaveHappened) ||
  beganAfter(
    writers.map(({ operation }) => operation),
    read,
  )
    ? 'before it was written'
    : writers.length > 0
      ? 'although its write failed'
      : 'but was never written';

function unwritten(
  [read, value]: readonly [Atom, Atom],
  reason: string,
  evidence: readonly Operation[],
): Finding {
  const replaced =
    read === value ? '' : `, and it had replaced ${describeAtom(value)}, which was observed`;
  return violation(
    'unwritten-value',
    `${describeAtom(read)} was read${replaced} ${reason}`,
    evidence,
  );
}

const circular = (read: Atom, evidence: readonly Operation[]): Finding =>
  violation(
    'unwritten-value',
    `${describeAtom(read)} was read, but only compare-and-sets that depend on each other wrote it`,
    evidence,
  );
