/**
 * Splits the registers of the `multi-register` model into groups, such that every transaction uses
 * the registers of only one group. Each group is an independent object, and is checked separately.
 * Failed operations and reads without a result constrain nothing, so they do not connect registers.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { Model } from './model.ts';
import {
  isMultiRegister,
  type MultiRegisterCall,
  singleRegister,
} from './models/multi-register.ts';
import { type Atom, plainText } from './models/values.ts';
import type { CandidateOperation } from './problem.ts';
import { objectNameOf } from './split.ts';

/** An independent object. `candidates` are its operations that constrain the order. */
export interface RegisterGroup {
  readonly key: Key | undefined;
  readonly model: Model;
  readonly candidates: readonly CandidateOperation[];
}

/** At least one group; an object of another model is returned whole. */
export function registerGroupsOf(whole: RegisterGroup): RegisterGroup[] {
  const { key, model, candidates } = whole;
  if (!isMultiRegister(model) || candidates.length === 0) return [whole];
  // By register, its group. All registers of a group share one array, which identifies the group.
  const groupOf = new Map<string | undefined, string[]>();
  for (const candidate of candidates) join(groupOf, registersOf(candidate));
  // An operation without any register goes to the first group.
  const [first = []] = groupOf.values();
  const members = Map.groupBy(candidates, (each) => groupOf.get(registersOf(each)[0]) ?? first);
  return Array.from(members, ([registers, groupCandidates]) => ({
    key: members.size === 1 ? key : objectNameOf(key, labelOf(registers)),
    model: registers.length === 1 ? singleRegister(model, registers[0]!) : model,
    candidates: groupCandidates,
  }));
}

const registersOf = ({ call }: CandidateOperation): string[] =>
  (call as MultiRegisterCall).steps.map(({ register }) => register);

/**
 * Merges the groups of these registers. The smaller group moves into the larger, so a register
 * moves at most log n times.
 */
function join(groupOf: Map<string | undefined, string[]>, registers: readonly string[]): void {
  for (const register of registers) {
    if (!groupOf.has(register)) groupOf.set(register, [register]);
    const one = groupOf.get(registers[0])!;
    const other = groupOf.get(register)!;
    if (one === other) continue;
    const [larger, smaller] = one.length < other.length ? [other, one] : [one, other];
    for (const moved of smaller) {
      larger.push(moved);
      groupOf.set(moved, larger);
    }
  }
}

/** `x`, `x+y` or `x+y+z+…` */
function labelOf(registers: readonly string[]): string {
  const names = registers.slice(0, namedMax).map((name) => plainText(JSON.parse(name) as Atom));
  return [...names, ...(registers.length > namedMax ? ['…'] : [])].join('+');
}

const namedMax = 3;
