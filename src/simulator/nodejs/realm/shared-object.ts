/**
 * A built-in object, which all programs of this process share. What a program adds to it or
 * replaces in it becomes a property whose value depends on the running program.
 */
import { type Program, programOf } from './programs.ts';

const { defineProperty, getOwnPropertyDescriptor } = Object;

type ByProgram = WeakMap<Program, PropertyDescriptor>;

export class SharedObject {
  /** `Array.prototype`. */
  readonly name: string;
  readonly #object: object;
  readonly #before: ReadonlyMap<PropertyKey, PropertyDescriptor>;
  readonly #apart = new Map<PropertyKey, { values: ByProgram; get: () => unknown }>();

  constructor(name: string, object: object) {
    this.name = name;
    this.#object = object;
    this.#before = new Map(
      this.#keys().map((key) => [key, getOwnPropertyDescriptor(object, key)!]),
    );
  }

  /** Whether the running program has a value of its own. */
  isOwn(key: PropertyKey): boolean {
    return this.#apart.get(key)?.values.has(programOf()!) === true;
  }

  /** Whether it exists only because some program has added it. */
  isAdded(key: PropertyKey): boolean {
    return this.#apart.has(key) && !this.#before.has(key);
  }

  /** Without a descriptor, the owners have the original again. */
  define(key: PropertyKey, own: PropertyDescriptor | undefined, owners: readonly Program[]): void {
    const values = this.#apart.get(key)?.values ?? new WeakMap<Program, PropertyDescriptor>();
    for (const owner of owners) {
      if (own === undefined) values.delete(owner);
      else values.set(owner, own);
    }
    const { get, set } = this.#accessors(key, values);
    this.#apart.set(key, { values, get });
    // An enumerable addition would show in every `for … in` of every program.
    const enumerable = this.#before.get(key)?.enumerable === true;
    defineProperty(this.#object, key, { configurable: true, enumerable, get, set });
  }

  /** Gives what has been assigned since the last call to these programs. */
  collect(owners: readonly Program[]): void {
    for (const key of this.#keys()) {
      const now = getOwnPropertyDescriptor(this.#object, key)!;
      if (now.configurable === true && this.#isChanged(key, now)) this.define(key, now, owners);
    }
  }

  restore(): void {
    for (const key of this.#keys())
      if (!this.#before.has(key)) Reflect.deleteProperty(this.#object, key);
    for (const [key, before] of this.#before) {
      const now = getOwnPropertyDescriptor(this.#object, key);
      const isReplaced = 'value' in before && !Object.is(now?.value, before.value);
      if (isReplaced || now === undefined || this.#apart.has(key))
        defineProperty(this.#object, key, before);
    }
  }

  /** Node.js keeps state of its own under symbols of the global object. */
  #keys(): PropertyKey[] {
    const object = this.#object;
    return object === globalThis ? Object.getOwnPropertyNames(object) : Reflect.ownKeys(object);
  }

  #isChanged(key: PropertyKey, now: PropertyDescriptor): boolean {
    const apart = this.#apart.get(key);
    // oxlint-disable-next-line typescript/unbound-method -- it is only compared
    if (apart !== undefined) return now.get !== apart.get;
    const before = this.#before.get(key);
    if (before === undefined) return true;
    // Node.js replaces its lazy getters with values.
    return 'value' in before && key !== sharedSetting && !Object.is(now.value, before.value);
  }

  #accessors(
    key: PropertyKey,
    values: ByProgram,
  ): Record<'get' | 'set', (value?: unknown) => unknown> {
    const object = this.#object;
    const before = this.#before.get(key);
    // A lazy getter of Node.js replaces the property when it is called.
    const original = object === globalThis && before ? { value: valueOf(before, object) } : before;
    return {
      get: function (this: unknown): unknown {
        const found = values.get(programOf()!) ?? original;
        if (found !== undefined) return valueOf(found, this);
        const parent = Object.getPrototypeOf(object) as object | null;
        return parent === null ? undefined : Reflect.get(parent, key, this);
      },
      set: function (this: unknown, value: unknown): void {
        const program = programOf();
        const own = { value, configurable: true, enumerable: true, writable: true };
        const found = values.get(program!);
        if (found?.set !== undefined) found.set.call(this, value);
        // A subclass or an instance has a property of its own.
        else if (this !== object) Reflect.defineProperty(Object(this) as object, key, own);
        else if (program !== undefined) values.set(program, own);
      },
    };
  }
}

/** V8 ignores it if it is a getter, so it stays shared until the run ends. */
export const sharedSetting = 'stackTraceLimit';

const valueOf = (property: PropertyDescriptor, receiver: unknown): unknown =>
  property.get === undefined ? property.value : property.get.call(receiver);
