/**
 * The `globalThis` of a simulated program. The simulated globals are variables around its code, and
 * are updated when the program assigns to them here. Any other name is a property of the real
 * global object, with a separate value for each program.
 */
import { globalNames, type Globals } from '../global-names.ts';
import { sharedObjectOf } from './built-ins.ts';
import { programOf } from './programs.ts';

export interface GlobalScope {
  readonly globalObject: object;
  /** The current values of the simulated globals. */
  readonly globals: Globals;
  /** Calls back after each change of `globals`. */
  readonly follow: (changed: (globals: Globals) => void) => void;
}

const real = globalThis as unknown as Readonly<Record<PropertyKey, unknown>>;
const simulatedNames: ReadonlySet<PropertyKey> = new Set(globalNames);

/** Symbol keys are not shared: Node.js keeps state under them, such as real `fetch` connections. */
const isShared = (key: PropertyKey): boolean => typeof key === 'string' && !simulatedNames.has(key);

/**
 * The enumerable globals of Node.js that programs may see. Any other enumerable global was set when
 * the configuration was loaded for real, and is hidden.
 */
const enumerableInNode = new Set<PropertyKey>([
  'atob',
  'btoa',
  'queueMicrotask',
  'structuredClone',
]);

function isVisible(key: PropertyKey): boolean {
  if (!isShared(key) || !(key in real)) return false;
  const shared = sharedObjectOf(real);
  if (shared?.isOwn(key) === true || enumerableInNode.has(key)) return true;
  return shared?.isAdded(key) !== true && !Object.prototype.propertyIsEnumerable.call(real, key);
}

export function globalScopeWith(initial: Omit<Globals, 'globalThis' | 'global'>): GlobalScope {
  const globals: Record<PropertyKey, unknown> = { ...initial, [Symbol.toStringTag]: 'global' };
  const followers: Parameters<GlobalScope['follow']>[0][] = [];
  const changed = (key: PropertyKey): true => {
    const program = programOf();
    if (simulatedNames.has(key)) for (const each of followers) each(globals as Globals);
    else if (isShared(key) && program !== undefined)
      sharedObjectOf(real)?.define(key, Object.getOwnPropertyDescriptor(globals, key), [program]);
    return true;
  };
  const globalObject = new Proxy(globals, {
    get: (target, key) => (isVisible(key) ? real[key] : target[key]),
    has: (target, key) => key in target || isVisible(key),
    set: (target, key, value) => Reflect.set(target, key, value) && changed(key),
    defineProperty: (target, key, property) =>
      Reflect.defineProperty(target, key, property) && changed(key),
    deleteProperty: (target, key) => Reflect.deleteProperty(target, key) && changed(key),
    ownKeys: (target) => [
      ...new Set([...Reflect.ownKeys(real).filter(isVisible), ...Reflect.ownKeys(target)]),
    ],
    getOwnPropertyDescriptor(target, key) {
      if (Object.hasOwn(target, key)) return Reflect.getOwnPropertyDescriptor(target, key);
      if (!isVisible(key) || !Object.hasOwn(real, key)) return undefined;
      const enumerable = Object.prototype.propertyIsEnumerable.call(real, key);
      return { value: real[key], enumerable, writable: true, configurable: true };
    },
  });
  Object.assign(globals, { globalThis: globalObject, global: globalObject });
  return { globalObject, globals: globals as Globals, follow: (each) => void followers.push(each) };
}
