/** Replaces the `Function` constructor, so that compiled code sees its own node's globals. */
import { currentProcess } from '../../process/node-process.ts';
import { globalNames } from '../global-names.ts';
import { programOf } from './programs.ts';

const usesGlobals = new RegExp(`\\b(?:${globalNames.join('|')}|import)\\b`);
/** The classic way to find the global object. */
const returnsThis = /\breturn\s+this\b/;

type Compiled = (...args: unknown[]) => unknown;

export function simulatedFunction(): FunctionConstructor {
  const Real = Function;
  const simulated = function Function(...parts: unknown[]): unknown {
    const derived = new.target === simulated ? undefined : (new.target as Compiled | undefined);
    const compiled = Reflect.construct(Real, parts, derived ?? Real) as Compiled;
    const process = currentProcess();
    const program = process && derived === undefined ? programOf(process) : undefined;
    if (program === undefined) return compiled;
    const source = String(compiled);
    const scoped = usesGlobals.test(source) ? (program.evaluate(source) as Compiled) : compiled;
    if (parts.length > 1 || !returnsThis.test(source) || source.includes('use strict'))
      return scoped;
    return function anonymous(this: unknown, ...args: unknown[]): unknown {
      return scoped.apply(this ?? program.globalObject, args);
    };
  };
  return Object.assign(simulated, { prototype: Real.prototype }) as FunctionConstructor;
}
