/**
 * Derives which versions of a register are older than which, and why: because of a session
 * guarantee, or of a compare-and-set.
 *
 * A session that has written a hundred values and reads another implies a hundred pairs. They are
 * stored through helper nodes: each write is older than the helper after it, each helper than the
 * next, and the last one than the value that was read.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Meter } from '../meter.ts';
import { type Atom, describeAtom } from '../linearizability/models/values.ts';
import type { RegisterStep } from '../registers/registers.ts';
import type { Guarantee } from './guarantees.ts';

/** A version, or a helper of a session. */
export type Node = Atom | object;

export interface Precedence {
  readonly older: Node;
  readonly newer: Node;
  /** Absent if it holds regardless of the guarantees. */
  readonly by?: Guarantee;
  readonly evidence: readonly Operation[];
  /** The reason, in words; absent on edges from helpers. */
  readonly description?: string;
}

/**
 * For one register with the initial value `initial`; the steps are in the order of their
 * invocations.
 */
export function precedencesOf(
  steps: readonly RegisterStep[],
  initial: Atom,
  meter: Meter,
): Precedence[] {
  const precedences: Precedence[] = [];
  const sessions = new Map<number, SessionMemory>();
  for (const step of steps) {
    meter.step();
    const inherited = sessions.get((step.follows ?? step).session) ?? emptyMemory();
    // A write of unknown outcome has a session to itself, because it may take effect late. It gets
    // a copy of its process's memory, so that the process's later steps do not depend on it.
    const isApart = step.follows !== undefined && step.follows.session !== step.session;
    const memory = isApart ? { ...inherited, writes: [...inherited.writes] } : inherited;
    sessions.set(step.session, memory);
    precedences.push(...facts(step, initial));
    if (step.observed !== undefined && step.operation.outcome === 'ok')
      precedences.push(...observe(memory, step, step.observed));
    if (step.written !== undefined) precedences.push(...write(memory, step, step.written));
  }
  return precedences;
}

/** What a session has read and written so far. */
interface SessionMemory {
  lastObserved: { readonly value: Atom; readonly operation: Operation } | undefined;
  /** A helper after all observations so far. */
  observations: object | undefined;
  readonly writes: OwnWrite[];
}

interface OwnWrite {
  readonly value: Atom;
  readonly operation: Operation;
  /** A helper after this write and all earlier ones of the session. */
  readonly helper: object;
}

const emptyMemory = (): SessionMemory => ({
  lastObserved: undefined,
  observations: undefined,
  writes: [],
});

/**
 * The orderings that hold without any guarantee: a write follows the initial value, and a
 * compare-and-set the value that it replaced.
 */
function facts({ operation, observed, written }: RegisterStep, initial: Atom): Precedence[] {
  if (written === undefined) return [];
  const evidence = [operation];
  const first = {
    older: initial,
    newer: written,
    evidence,
    description: `${describeAtom(written)} was written`,
  };
  if (observed === undefined || observed === written) return [first];
  const description = `${describeAtom(written)} replaced ${describeAtom(observed)}`;
  return [first, { older: observed, newer: written, evidence, description }];
}

/** Returns the orderings that a read of `value` implies, and records the read in `memory`. */
function observe(memory: SessionMemory, { operation }: RegisterStep, value: Atom): Precedence[] {
  const { process } = operation;
  const precedences: Precedence[] = readYourWrites(memory.writes, operation, value);
  const { lastObserved, observations } = memory;
  if (lastObserved !== undefined && lastObserved.value !== value)
    precedences.push({
      older: lastObserved.value,
      newer: value,
      by: 'monotonic-reads',
      evidence: [lastObserved.operation, operation],
      description: `client ${process} read ${describeAtom(lastObserved.value)} and then ${describeAtom(value)}`,
    });
  const helper = {};
  const description = `client ${process} read ${describeAtom(value)} before it wrote`;
  const by = 'writes-follow-reads';
  precedences.push({ older: value, newer: helper, by, evidence: [operation], description });
  if (observations !== undefined)
    precedences.push({ older: observations, newer: helper, by, evidence: [] });
  memory.lastObserved = { value, operation };
  memory.observations = helper;
  return precedences;
}

/** Orders all of the session's own writes, except the one that was read, before the value read. */
function readYourWrites(
  writes: readonly OwnWrite[],
  operation: Operation,
  value: Atom,
): Precedence[] {
  const by = 'read-your-writes';
  const readIndex = writes.findIndex((each) => each.value === value);
  // One edge from a helper covers all earlier writes. Each later write needs its own edge.
  const before = readIndex < 0 ? writes.at(-1) : writes[readIndex - 1];
  const after = readIndex < 0 ? [] : writes.slice(readIndex + 1);
  const thenRead = `and then read ${describeAtom(value)}`;
  return [
    ...(before === undefined
      ? []
      : [
          {
            older: before.helper,
            newer: value,
            by,
            evidence: [operation],
            description: thenRead,
          } as const,
        ]),
    ...after.map((each): Precedence => ({
      older: each.value,
      newer: value,
      by,
      evidence: [each.operation, operation],
      description: `client ${operation.process} wrote ${describeAtom(each.value)} ${thenRead}`,
    })),
  ];
}

/** Returns the orderings that a write of `value` implies, and records the write in `memory`. */
function write(memory: SessionMemory, { operation }: RegisterStep, value: Atom): Precedence[] {
  const { process } = operation;
  const { writes, observations } = memory;
  const precedences: Precedence[] = [];
  const last = writes.at(-1);
  const helper = {};
  const wrote = `client ${process} wrote ${describeAtom(value)}`;
  precedences.push({
    older: value,
    newer: helper,
    by: 'read-your-writes',
    evidence: [operation],
    description: wrote,
  });
  if (last !== undefined) {
    precedences.push(
      { older: last.helper, newer: helper, by: 'read-your-writes', evidence: [] },
      {
        older: last.value,
        newer: value,
        by: 'monotonic-writes',
        evidence: [last.operation, operation],
        description: `client ${process} wrote ${describeAtom(last.value)} and then ${describeAtom(value)}`,
      },
    );
  }
  if (observations !== undefined)
    precedences.push({
      older: observations,
      newer: value,
      by: 'writes-follow-reads',
      evidence: [operation],
      description: wrote,
    });
  writes.push({ value, operation, helper });
  return precedences;
}
