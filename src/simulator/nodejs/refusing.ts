/** Functions that end the run when they are called, because they are not simulated. */
import type { NodeJsHost } from './host.ts';

type Refuses = Pick<NodeJsHost, 'refuse'>;
type AnyFunction = (...given: unknown[]) => unknown;

/**
 * A module with the exports of the real one. Those in `passing` are the real ones, and so are
 * constants. All other functions are refused, also those that a later Node.js adds.
 */
export function refusing(host: Refuses, name: string, real: object, passing = ''): object {
  const passes = new Set(['constants', ...passing.split(' ')]);
  const module: Record<string, unknown> = {};
  for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(real))) {
    if (property.enumerable !== true) continue;
    const what = `${name}.${key}`;
    // Getters load more of Node.js, or warn that they are deprecated.
    const isLazy = property.get !== undefined && !passes.has(key) && !/^[A-Z_\d]+$/.test(key);
    const value: unknown = isLazy ? refusal(host, what) : Reflect.get(real, key);
    if (passes.has(key) || isLazy) module[key] = value;
    else if (typeof value === 'function') module[key] = refusal(host, what, value);
    else module[key] = isPlainData(value) ? value : refusing(host, what, value as object);
  }
  return module;
}

const isPlainData = (value: unknown): boolean =>
  typeof value !== 'object' || value === null || Array.isArray(value);

/** Programs extend classes and use `instanceof`, but must not reach the original's methods. */
export function refusal(host: Refuses, what: string, original?: object): AnyFunction {
  const refuse = function (): never {
    return host.refuse(what);
  };
  const { prototype } = (original ?? {}) as { readonly prototype?: object };
  if (prototype === undefined) return refuse;
  for (const key of Object.getOwnPropertyNames(prototype))
    if (key !== 'constructor') (refuse.prototype as Record<string, unknown>)[key] = refuse;
  return refuse;
}
