/**
 * The model of a Paxos decree: the first value that is proposed is chosen, and never changes. Every
 * proposal returns the chosen value. A read returns null while none is chosen.
 */
import { dataError } from '../../../src/core/errors.ts';
import { illegal, type Model } from '../model.ts';
import type { ModelOptions } from './options.ts';
import { unknownFunction } from './register.ts';
import { atom, type Atom, describeAtom } from './values.ts';

export interface DecreeCall {
  /** Null for a read. */
  readonly proposed: Atom;
  /** The chosen value that the operation returned; undefined if it got no response. */
  readonly returned: Atom | undefined;
}

const functions: readonly string[] = ['propose', 'read'];

export const decree = ({ staleReads = false }: ModelOptions = {}): Model<Atom, DecreeCall> => ({
  name: 'decree',
  description: 'a value that is proposed and read, and never changes once it is chosen',
  functions,
  initial: null,
  call({ f, input, output, outcome }) {
    if (!functions.includes(f)) throw unknownFunction({ name: 'decree', functions }, f);
    if (f === 'propose' && (input ?? null) === null) throw dataError('a propose has no value');
    if (outcome === 'ok' && output === undefined) throw dataError(`a ${f} is ok but has no value`);
    return {
      proposed: f === 'propose' ? atom(input) : null,
      returned: outcome === 'ok' ? atom(output) : undefined,
    };
  },
  step(chosen, { proposed, returned }) {
    if (staleReads && proposed === null && returned === null) return chosen;
    const after = chosen ?? proposed;
    return returned === undefined || returned === after ? after : illegal;
  },
  readOnly: ({ proposed }) => proposed === null,
  describeCall({ proposed, returned }) {
    const request = proposed === null ? 'read' : `propose ${describeAtom(proposed)}`;
    return `${request} → ${returned === undefined ? '?' : describeAtom(returned)}`;
  },
  describeState: describeAtom,
});
