/**
 * One register. `register` supports read and write; `cas-register` also supports compare-and-set.
 * Jepsen's short name `cas` is accepted as well, and the pair may be written `[from, to]` or
 * `{from, to}`.
 */
import { dataError } from '../../../src/core/errors.ts';
import type { Operation } from '../../../src/core/history/operation.ts';
import { workloadRefusals } from '../../../src/core/model/workload-refusals.ts';
import { type Effect, illegal, type Model } from '../model.ts';
import { atom, type Atom, describeAtom, outcomeSuffix } from './values.ts';

export type RegisterCall =
  | { readonly kind: 'read'; readonly value: Atom; readonly to: null }
  | { readonly kind: 'write'; readonly value: Atom; readonly to: null }
  /** Succeeded, or may have: the register changed from `value` to `to`. */
  | { readonly kind: 'compare-and-set'; readonly value: Atom; readonly to: Atom }
  /** A refused compare-and-set: the register did not have `value`. */
  | { readonly kind: 'is-not'; readonly value: Atom; readonly to: Atom };

export interface RegisterOptions {
  readonly initial?: Atom;
  /** A read of null constrains nothing, as in Knossos. */
  readonly nilMatchesAny?: boolean;
}

/** Reads and writes only. */
export const register = (options: RegisterOptions = {}): Model<Atom, RegisterCall> =>
  startingAt(readAndWrite, options);

/** With compare-and-set; `cas` is the same. */
export const casRegister = (options: RegisterOptions = {}): Model<Atom, RegisterCall> =>
  startingAt(withCompareAndSet, options);

/** All register models share the same function objects, so that V8 keeps them optimised. */
const startingAt = (
  model: Model<Atom, RegisterCall>,
  { initial, nilMatchesAny = false }: RegisterOptions,
): Model<Atom, RegisterCall> => ({
  ...model,
  initial: atom(initial),
  ...(nilMatchesAny && { ignores: ({ kind, value }) => kind === 'read' && value === null }),
});

type Named = Pick<Model, 'name' | 'description' | 'functions'>;

const registerModel = (named: Named): Model<Atom, RegisterCall> => ({
  ...named,
  initial: null,
  call(operation) {
    if (!named.functions.includes(operation.f)) throw unknownFunction(named, operation.f);
    return registerCall(operation);
  },
  refusal: (operation) =>
    isCompareAndSet(operation.f) && foundOtherValue(operation)
      ? { ...compareAndSet(operation), kind: 'is-not' }
      : undefined,
  step: stepRegister,
  readOnly: (call) =>
    call.kind === 'read' ||
    call.kind === 'is-not' ||
    (call.kind === 'compare-and-set' && call.value === call.to),
  effect: effectOnRegister,
  describeCall(call, outcome) {
    switch (call.kind) {
      case 'read':
        return `read → ${outcome === 'ok' ? describeAtom(call.value) : '?'}`;
      case 'write':
        return `write ${describeAtom(call.value)}${outcomeSuffix(outcome)}`;
      case 'compare-and-set':
      case 'is-not': {
        const pair = `${describeAtom(call.value)} → ${describeAtom(call.to)}`;
        return `compare-and-set ${pair}${outcomeSuffix(outcome) || ': ok'}`;
      }
    }
  },
  describeState: describeAtom,
});

/**
 * Parses one operation of a register under any of its names; also used by models that consist of
 * registers.
 */
function registerCall(operation: Operation): RegisterCall {
  switch (operation.f) {
    case 'read':
      if (operation.outcome === 'ok' && operation.output === undefined)
        throw dataError('a read is ok but has no value');
      return { kind: 'read', value: atom(operation.output), to: null };
    case 'write':
      if (operation.input === undefined) throw dataError('a write has no value');
      return { kind: 'write', value: atom(operation.input), to: null };
    default:
      return compareAndSet(operation);
  }
}

function stepRegister(state: Atom, call: RegisterCall): Atom | typeof illegal {
  switch (call.kind) {
    case 'read':
      return call.value === state ? state : illegal;
    case 'write':
      return call.value;
    case 'compare-and-set':
      return call.value === state ? call.to : illegal;
    case 'is-not':
      return call.value === state ? illegal : state;
  }
}

function effectOnRegister(call: RegisterCall): Effect<Atom> {
  switch (call.kind) {
    case 'read':
      return { needs: call.value };
    case 'write':
      return { leaves: call.value };
    case 'compare-and-set':
      return { needs: call.value, leaves: call.to };
    case 'is-not':
      return { forbids: call.value };
  }
}

export function compareAndSet(operation: Operation): RegisterCall & { kind: 'compare-and-set' } {
  const { input } = operation;
  if (Array.isArray(input) && input.length === 2)
    return { kind: 'compare-and-set', value: atom(input[0]), to: atom(input[1]) };
  if (typeof input === 'object' && input !== null && 'from' in input && 'to' in input)
    return { kind: 'compare-and-set', value: atom(input.from), to: atom(input.to) };
  throw dataError(
    `a ${operation.f} has the value ${JSON.stringify(input)}, which is neither [from, to] nor {from, to}`,
  );
}

export const isCompareAndSet = (f: string): boolean => f === 'compare-and-set' || f === 'cas';

/**
 * Whether a failed compare-and-set found another value. Any other error means that the call may not
 * have reached the object.
 */
export const foundOtherValue = (operation: Operation): boolean =>
  operation.error === undefined || refusalCodes.has(operation.error);

const refusalCodes: ReadonlySet<string> = new Set(['other-value', workloadRefusals.otherValue]);

export const unknownFunction = (model: Pick<Model, 'name' | 'functions'>, f: string) =>
  dataError(
    `the model ${model.name} has no function ${f}`,
    `it knows ${model.functions.join(', ')}; choose the model that fits the history with --model, or use --rename ${f}=NAME`,
  );

const readAndWrite = registerModel({
  name: 'register',
  description: 'a register that is read and written',
  functions: ['read', 'write'],
});

const withCompareAndSet = registerModel({
  name: 'cas-register',
  description: 'a register that is read, written, and compared-and-set',
  functions: ['read', 'write', 'compare-and-set', 'cas'],
});
