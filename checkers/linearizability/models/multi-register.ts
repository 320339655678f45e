/**
 * Several registers that are read and written together, like Knossos' model of the same name: an
 * operation `txn` is a list of micro-operations `[f, key, value]`, where `f` is `r` or `read`, `w`
 * or `write`. All of them take effect at one moment, in order, so that a read sees the writes
 * before it. In an `ok`, a read has the value that it returned.
 *
 * Registers that an operation joins are checked together (register-groups.ts). An operation with
 * a `key` uses only the registers of that key.
 */
import { dataError } from '../../../src/core/errors.ts';
import type { Operation } from '../../../src/core/history/operation.ts';
import { illegal, type Model } from '../model.ts';
import { type RegisterOptions, unknownFunction } from './register.ts';
import { atom, type Atom, describeAtom, outcomeSuffix } from './values.ts';

interface MicroCall {
  readonly kind: 'read' | 'write';
  /** An atom, as JSON: the registers 1 and "1" are different. */
  readonly register: string;
  readonly value: Atom;
}

export interface MultiRegisterCall {
  /**
   * Only the writes if the outcome is unknown, because the results of its reads are unknown too.
   */
  readonly steps: readonly MicroCall[];
}

interface MultiRegister extends Model<string, MultiRegisterCall> {
  /** The initial value of each register. */
  readonly initialValue: Atom;
}

const functions = ['txn'];

/** A state is the JSON of the registers with values other than the initial one, by name. */
export const multiRegister = (options: RegisterOptions = {}): MultiRegister => ({
  name: 'multi-register',
  description: 'registers of which several are read and written in one step',
  functions,
  initial: '[]',
  initialValue: atom(options.initial),
  call(operation) {
    if (operation.f !== 'txn')
      throw unknownFunction({ name: 'multi-register', functions }, operation.f);
    const steps = stepsOf(operation);
    if (options.nilMatchesAny !== true) return { steps };
    return { steps: steps.filter(({ kind, value }) => kind === 'write' || value !== null) };
  },
  step(state, { steps }) {
    const registers = new Map(registersOf(state));
    const initial = atom(options.initial);
    for (const { kind, register, value } of steps) {
      const held = registers.has(register) ? registers.get(register) : initial;
      if (kind === 'read' && held !== value) return illegal;
      if (kind === 'write' && value === initial) registers.delete(register);
      else if (kind === 'write') registers.set(register, value);
    }
    return JSON.stringify([...registers].toSorted(([a], [b]) => (a < b ? -1 : 1)));
  },
  readOnly: ({ steps }) => steps.every(({ kind }) => kind === 'read'),
  nameCall: ({ steps }) =>
    JSON.stringify(steps.map(({ kind, register, value }) => [kind, register, value])),
  describeCall: ({ steps }, outcome) =>
    `txn ${steps.map(describeStep).join(', ')}${outcomeSuffix(outcome)}`,
  describeState: (state) =>
    `{${registersOf(state)
      .map(([name, value]) => `${describeRegister(name)}: ${describeAtom(value)}`)
      .join(', ')}}`,
});

export const isMultiRegister = (model: Model): model is MultiRegister =>
  model.name === 'multi-register' && model.isOwn !== true;

/**
 * Specialises the model for operations that all use one register. It then declares effects (the
 * state that a call needs and leaves), which prune the search.
 */
export function singleRegister(model: MultiRegister, register: string): MultiRegister {
  const stateWith = (step: MicroCall): string =>
    model.step(model.initial, { steps: [{ ...step, kind: 'write' }] }) as string;
  return {
    ...model,
    describeState: (state) =>
      model.describeState(
        state === model.initial ? JSON.stringify([[register, model.initialValue]]) : state,
      ),
    effect(call) {
      const { steps } = call;
      // Only a leading read constrains the state before the transaction.
      const needs = steps[0]?.kind === 'read' ? stateWith(steps[0]) : undefined;
      const leaves = model.step(needs ?? model.initial, call);
      if (leaves === illegal || steps.length === 0) return undefined;
      if (needs === undefined) return { leaves };
      return model.readOnly?.(call) === true ? { needs } : { needs, leaves };
    },
  };
}

const registersOf = (state: string) => JSON.parse(state) as [string, Atom][];

/** Pairs the requested steps with their results. Throws a `data` error if they do not match. */
function stepsOf({ input, output, outcome }: Operation): MicroCall[] {
  const requested = listOf(input, 'has');
  const results = outcome === 'ok' ? listOf(output, 'is ok but has') : requested;
  if (results.length !== requested.length)
    throw dataError(`a txn of ${requested.length} steps has ${results.length} results`);
  return requested.flatMap(([f, name, value], i): MicroCall[] => {
    const [resultF, resultName, seen] = results[i]!;
    const register = JSON.stringify(atom(name));
    if (resultF !== f || JSON.stringify(atom(resultName)) !== register)
      throw dataError(`step ${i + 1} of a txn has the result of a different step`);
    if ((f === 'w' || f === 'write') && value !== undefined)
      return [{ kind: 'write', register, value: atom(value) }];
    if (f === 'r' || f === 'read')
      return outcome === 'ok' ? [{ kind: 'read', register, value: atom(seen) }] : [];
    throw dataError(`step ${i + 1} of a txn is invalid: expected [r, key, …] or [w, key, value]`);
  });
}

function listOf(value: unknown, verbPhrase: string): readonly (readonly unknown[])[] {
  const isStep = (step: unknown) => Array.isArray(step) && step.length >= 2 && step.length <= 3;
  if (Array.isArray(value) && value.every(isStep)) return value as readonly unknown[][];
  throw dataError(`a txn ${verbPhrase} no value that is a list of [f, key, value]`);
}

const describeStep = ({ kind, register, value }: MicroCall): string =>
  `${kind === 'read' ? 'r' : 'w'} ${describeRegister(register)} ${describeAtom(value)}`;

const describeRegister = (register: string): string => describeAtom(JSON.parse(register) as Atom);
