/**
 * Replaces the `Function` constructor. All simulated nodes share one JavaScript realm, so code from
 * `new Function(…)` would see the real timers and clock instead of its node's.
 */
import { currentProcess } from '../../process/node-process.ts';
import { globalNames } from '../global-names.ts';
import { realmProgramOf } from './programs.ts';

/** Matches source that mentions a simulated global or `import`. */
const usesGlobals = new RegExp(`\\b(?:${globalNames.join('|')}|import)\\b`);
/** Matches `Function('return this')`, the classic way to find the global object. */
const returnsThis = /\breturn\s+this\b/;

type Compiled = (...args: unknown[]) => unknown;

export function simulatedFunction(): FunctionConstructor {
  const Real = Function;
  const simulated = function Function(...parts: unknown[]): unknown {
    // `derived` is set when a subclass of `Function` is constructed.
    const derived = new.target === simulated ? undefined : (new.target as Compiled | undefined);
    const compiled = Reflect.construct(Real, parts, derived ?? Real) as Compiled;
    // Subclasses, and code outside of nodes, get the real result.
    const process = currentProcess();
    const program = process && derived === undefined ? realmProgramOf(process) : undefined;
    if (program === undefined) return compiled;
    const source = String(compiled);
    // Compiles the source again, this time with the program's globals in scope.
    const scoped = usesGlobals.test(source) ? (program.evaluate(source) as Compiled) : compiled;
    // In sloppy mode, `this` defaults to the real global object. A function without parameters that
    // returns `this` is wrapped, so that it gets the program's instead.
    const looksForGlobalObject =
      parts.length <= 1 && returnsThis.test(source) && !source.includes('use strict');
    if (!looksForGlobalObject) return scoped;
    return function anonymous(this: unknown, ...args: unknown[]): unknown {
      return scoped.apply(this ?? program.globalObject, args);
    };
  };
  return Object.assign(simulated, { prototype: Real.prototype }) as FunctionConstructor;
}
