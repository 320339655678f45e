/**
 * `globalThis` of a program. Its own globals are parameters of its code, which follow what it
 * assigns here. Any other name is a property of the real global object, with a value for each
 * program.
 */
import { globalNames, type Globals } from '../global-names.ts';
import { sharedObjectOf } from './built-ins.ts';
import { programOf } from './programs.ts';

export interface GlobalScope {
  readonly globalObject: object;
  /** Their current values. */
  readonly globals: Globals;
  /** Calls back after each change of `globals`. */
  readonly follow: (changed: (globals: Globals) => void) => void;
}

const real = globalThis as unknown as Readonly<Record<PropertyKey, unknown>>;
const ownNames: ReadonlySet<PropertyKey> = new Set(globalNames);

/** Symbols are not shared: under them are, for example, the connections of all real fetches. */
const isShared = (key: PropertyKey): boolean => typeof key === 'string' && !ownNames.has(key);

/**
 * Node's other globals are not enumerable, unlike those that the real load of a configuration sets.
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

export function globalScopeWith(given: Omit<Globals, 'globalThis' | 'global'>): GlobalScope {
  const globals: Record<PropertyKey, unknown> = { ...given, [Symbol.toStringTag]: 'global' };
  const followers: Parameters<GlobalScope['follow']>[0][] = [];
  const changed = (key: PropertyKey): true => {
    const program = programOf();
    if (ownNames.has(key)) for (const each of followers) each(globals as Globals);
    else if (isShared(key) && program !== undefined)
      sharedObjectOf(real)?.define(key, Object.getOwnPropertyDescriptor(globals, key), [program]);
    return true;
  };
  const globalObject = new Proxy(globals, {
    get: (own, key) => (isVisible(key) ? real[key] : own[key]),
    has: (own, key) => key in own || isVisible(key),
    set: (own, key, value) => Reflect.set(own, key, value) && changed(key),
    defineProperty: (own, key, property) =>
      Reflect.defineProperty(own, key, property) && changed(key),
    deleteProperty: (own, key) => Reflect.deleteProperty(own, key) && changed(key),
    ownKeys: (own) => [
      ...new Set([...Reflect.ownKeys(real).filter(isVisible), ...Reflect.ownKeys(own)]),
    ],
    getOwnPropertyDescriptor(own, key) {
      if (Object.hasOwn(own, key)) return Reflect.getOwnPropertyDescriptor(own, key);
      if (!isVisible(key) || !Object.hasOwn(real, key)) return undefined;
      const enumerable = Object.prototype.propertyIsEnumerable.call(real, key);
      return { value: real[key], enumerable, writable: true, configurable: true };
    },
  });
  Object.assign(globals, { globalThis: globalObject, global: globalObject });
  return { globalObject, globals: globals as Globals, follow: (each) => void followers.push(each) };
}
