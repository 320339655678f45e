/**
 * The `globalThis` of a simulated program. The simulated globals are variables around its code, and
 * are updated when the program assigns to them here. Any other name is a property of the real
 * global object, with a separate value for each program.
 */
import { globalNames, type Globals } from '../global-names.ts';
import { sharedObjectOf } from './built-ins.ts';
import { realmProgramOf } from './programs.ts';

export interface GlobalScope {
  readonly globalObject: object;
  /** The current values of the simulated globals. */
  readonly globals: Globals;
  /** Calls back after each change of `globals`. */
  readonly follow: (changed: (globals: Globals) => void) => void;
}

const real = globalThis as unknown as Readonly<Record<PropertyKey, unknown>>;
const simulatedNames: ReadonlySet<PropertyKey> = new Set(globalNames);

/**
 * Whether a property lives on the real global object. Simulated globals do not. Neither do symbol
 * keys, because Node.js keeps state under them, such as real `fetch` connections.
 */
const isShared = (key: PropertyKey): boolean => typeof key === 'string' && !simulatedNames.has(key);

/**
 * The enumerable globals of Node.js that programs may see. Any other enumerable global is hidden:
 * dsp also loads the user's configuration outside of the simulation, which may have set it.
 */
const enumerableInNode = new Set<PropertyKey>([
  'atob',
  'btoa',
  'queueMicrotask',
  'structuredClone',
]);

/**
 * Whether the running program sees this property of the real global object. It sees what it has set
 * itself, and the standard globals, but not what other programs have added.
 */
function isVisible(key: PropertyKey): boolean {
  if (!isShared(key) || !(key in real)) return false;
  const shared = sharedObjectOf(real);
  if (shared?.isOwn(key) === true || enumerableInNode.has(key)) return true;
  return shared?.isAdded(key) !== true && !Object.prototype.propertyIsEnumerable.call(real, key);
}

export function globalScopeWith(initial: Omit<Globals, 'globalThis' | 'global'>): GlobalScope {
  const globals: Record<PropertyKey, unknown> = { ...initial, [Symbol.toStringTag]: 'global' };
  const followers: Parameters<GlobalScope['follow']>[0][] = [];
  /**
   * Propagates a write to the proxy: to the variables around the program's code for a simulated
   * global, and else to the program's own value on the real global object. It returns true for use
   * in proxy traps.
   */
  const propagate = (key: PropertyKey): true => {
    const program = realmProgramOf();
    if (simulatedNames.has(key)) for (const each of followers) each(globals as Globals);
    else if (isShared(key) && program !== undefined)
      sharedObjectOf(real)?.define(key, Object.getOwnPropertyDescriptor(globals, key), [program]);
    return true;
  };
  const globalObject = new Proxy(globals, {
    get: (target, key) => (isVisible(key) ? real[key] : target[key]),
    has: (target, key) => key in target || isVisible(key),
    set: (target, key, value) => Reflect.set(target, key, value) && propagate(key),
    defineProperty: (target, key, property) =>
      Reflect.defineProperty(target, key, property) && propagate(key),
    deleteProperty: (target, key) => Reflect.deleteProperty(target, key) && propagate(key),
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
