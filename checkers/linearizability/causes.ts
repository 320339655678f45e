/**
 * Adds likely causes to a finding about a value that was never successfully written. They are often
 * bugs in the client or wrong options, so the headline names them. They never change a verdict.
 */
import { DspError } from '../../src/core/errors.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Model } from './model.ts';
import { beganAfter } from '../claims/findings.ts';
import { isMultiRegister, type MultiRegisterCall } from './models/multi-register.ts';
import { isQueue, type QueueCall } from './models/queue.ts';
import { type Atom, describeAtom, plainText } from './models/values.ts';

/**
 * Returns the finding with the causes appended to its summary, or with an explanation added to its
 * story. It applies only to violations of the built-in models that store values. `recorded` has all
 * operations of the object, including failed ones.
 */
export function withCause(finding: Finding, model: Model, recorded: readonly Operation[]): Finding {
  if (finding.kind !== 'safety' || model.isOwn === true || !modelsWithValues.has(model.name))
    return finding;
  // A finding's first entry is the blocked operation: the one whose result no order explains.
  const blocked = recorded.find(({ invokeIndex }) => invokeIndex === finding.entries[0]);
  if (blocked?.outcome !== 'ok') return finding;
  const started = recorded.filter(({ invokeIndex }) => invokeIndex < blocked.completeIndex!);
  const accesses = started.flatMap((operation) => accessesOf(model, operation));
  const byRegister = Map.groupBy(accesses, ({ register }) => register);
  for (const read of accessesOf(model, blocked).filter(({ kind }) => kind === 'read')) {
    const causes = causesOf(model, read, byRegister.get(read.register)!);
    if (causes.length > 0) return { ...finding, summary: [finding.summary, ...causes].join('; ') };
  }
  const story = registerModels.has(model.name) ? unfinishedWrite(finding, blocked, accesses) : [];
  return story.length === 0 ? finding : { ...finding, story: [...story, ...(finding.story ?? [])] };
}

/** Explains the case that a read saw a write still in progress, and a later read did not. */
function unfinishedWrite(
  { entries }: Finding,
  blocked: Operation,
  accesses: readonly Access[],
): string[] {
  const [later, ...more] = accesses.filter(({ operation }) => operation === blocked);
  if (later?.kind !== 'read' || more.length > 0) return [];
  const named = new Set(entries);
  const ofRegister = accesses.filter(({ register }) => register === later.register);
  const hasReturned = ({ operation }: Access) =>
    operation.outcome === 'ok' && operation.completeIndex! < blocked.invokeIndex;
  // A read of the counterexample that saw another value, and returned before the blocked one began.
  const earlier = ofRegister.findLast(
    (each) =>
      each.kind === 'read' &&
      each.value !== later.value &&
      named.has(each.operation.invokeIndex) &&
      hasReturned(each),
  );
  const writes = ofRegister.filter(
    ({ kind, value, operation }) =>
      kind === 'write' && value === earlier?.value && operation.outcome !== 'fail',
  );
  // That value must have exactly one possible write, which had not returned by then.
  if (earlier === undefined || writes.length !== 1 || hasReturned(writes[0]!)) return [];
  const state =
    writes[0]!.operation.outcome === 'ok' ? 'was still in progress' : 'was never acknowledged';
  return [
    `Client ${earlier.operation.process} read ${describeAtom(earlier.value)}, whose write ${state}; afterwards client ${blocked.process} read ${describeAtom(later.value)}.`,
  ];
}

const registerModels = new Set(['register', 'cas-register', 'multi-register']);
const modelsWithValues = new Set([...registerModels, 'kv', 'queue']);

/** One read or write that an operation makes. `register` is set only for `multi-register`. */
interface Access {
  readonly operation: Operation;
  readonly kind: 'read' | 'write';
  readonly register?: string;
  readonly value: Atom;
}

/**
 * If no write can explain the value that was read, lists the likely reasons: its write is recorded
 * as failed, it was written with another type, or registers begin at 0.
 */
function causesOf(model: Model, read: Access, accesses: readonly Access[]): string[] {
  const writes = accesses.filter(({ kind }) => kind === 'write');
  const possible = writes.filter(({ operation }) => operation.outcome !== 'fail');
  const isSame = ({ value }: Access) => value === read.value;
  if (isInitial(model, read) || possible.some(isSame)) return [];
  const shown = describeAtom(read.value);
  const causes: string[] = [];
  const failed = writes.findLast(isSame)?.operation;
  if (failed !== undefined) {
    const write = isQueue(model) ? 'enqueue' : 'write';
    const reason = beganAfter(
      writes.filter(isSame).map(({ operation }) => operation),
      read.operation,
    )
      ? 'began after the read had ended, so the data may be left from an earlier run'
      : 'was recorded as failed';
    causes.push(`the ${write} of ${shown} (operation ${failed.invokeIndex}) ${reason}`);
  }
  const sameText = possible.find(({ value }) => plainText(value) === plainText(read.value));
  if (sameText !== undefined)
    causes.push(
      `${describeAtom(sameText.value)} was written and ${shown} read: their types differ`,
    );
  if (mayBeginAtZero(model, read, accesses))
    causes.push('if registers begin at 0, check with --option initial=0');
  return causes;
}

/**
 * Whether a read of 0 may just be the register's initial value. False if the user chose an initial
 * value, or if an operation on the register had succeeded before the read.
 */
const mayBeginAtZero = (model: Model, read: Access, accesses: readonly Access[]): boolean =>
  read.value === 0 &&
  registerModels.has(model.name) &&
  isInitial(model, { ...read, value: null }) &&
  !accesses.some(
    ({ operation }) =>
      operation.outcome === 'ok' && operation.completeIndex! < read.operation.invokeIndex,
  );

function isInitial(model: Model, read: Access): boolean {
  if (isMultiRegister(model)) return read.value === model.initialValue;
  return read.value === (isQueue(model) ? null : model.initial);
}

function accessesOf(model: Model, operation: Operation): Access[] {
  const call = callOf(model, operation);
  if (call === undefined) return [];
  if (isMultiRegister(model))
    return (call as MultiRegisterCall).steps.map(({ kind, register, value }) => ({
      operation,
      kind,
      register,
      value,
    }));
  if (isQueue(model)) {
    const { kind, element } = call as QueueCall;
    return [{ operation, kind: kind === 'enqueue' ? 'write' : 'read', value: element }];
  }
  const effect = model.effect?.(call) ?? {};
  const accesses: Access[] = [];
  if ('needs' in effect) accesses.push({ operation, kind: 'read', value: effect.needs as Atom });
  if ('leaves' in effect) accesses.push({ operation, kind: 'write', value: effect.leaves as Atom });
  return accesses;
}

/**
 * The model's call for the operation; undefined if the model rejects it. That can happen because
 * the check ignores failed operations, so they may be malformed.
 */
function callOf(model: Model, operation: Operation): unknown {
  try {
    return model.call(operation);
  } catch (thrown) {
    if (thrown instanceof DspError) return undefined;
    throw thrown;
  }
}
