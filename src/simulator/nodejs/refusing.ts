/** Functions that end the run when they are called, because they are not simulated. */
import type { NodeJsHost } from './host.ts';

type Refuses = Pick<NodeJsHost, 'refuse'>;
type AnyFunction = (...args: unknown[]) => unknown;

/**
 * Returns a module with the same exports as the real one. Constants, and the space-separated names
 * in `passedThrough`, are the real values. All other functions are refused, including those that a
 * later Node.js adds.
 */
export function refusing(host: Refuses, name: string, real: object, passedThrough = ''): object {
  const realNames = new Set(['constants', ...passedThrough.split(' ')]);
  const module: Record<string, unknown> = {};
  for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(real))) {
    if (property.enumerable !== true) continue;
    const feature = `${name}.${key}`;
    // A getter is refused without being read, because reading it may load more of Node.js or warn
    // that it is deprecated. Upper-case names are constants, and are read.
    const isLazy = property.get !== undefined && !realNames.has(key) && !/^[A-Z_\d]+$/.test(key);
    const value: unknown = isLazy ? refusal(host, feature) : Reflect.get(real, key);
    if (realNames.has(key) || isLazy) module[key] = value;
    else if (typeof value === 'function') module[key] = refusal(host, feature, value);
    // A nested object gets the same treatment as the module.
    else module[key] = isPlainData(value) ? value : refusing(host, feature, value as object);
  }
  return module;
}

const isPlainData = (value: unknown): boolean =>
  typeof value !== 'object' || value === null || Array.isArray(value);

/**
 * A function that ends the run when it is called. It has the original's prototype methods, all
 * refused too, so that programs can extend it and use `instanceof`.
 */
export function refusal(host: Refuses, feature: string, original?: object): AnyFunction {
  const refuse = function (): never {
    return host.refuse(feature);
  };
  const { prototype } = (original ?? {}) as { readonly prototype?: object };
  if (prototype === undefined) return refuse;
  for (const key of Object.getOwnPropertyNames(prototype))
    if (key !== 'constructor') (refuse.prototype as Record<string, unknown>)[key] = refuse;
  return refuse;
}
