/**
 * Tracks one built-in object, such as `Array.prototype`, which all simulated programs of this
 * process share. A property that a program adds or replaces is isolated: it becomes an accessor
 * whose value depends on the running program. Other programs still see the original.
 */
import { type RealmProgram, realmProgramOf } from './programs.ts';

const { defineProperty, getOwnPropertyDescriptor } = Object;

type ByProgram = WeakMap<RealmProgram, PropertyDescriptor>;

export class SharedObject {
  /** For messages, such as `Array.prototype`. */
  readonly name: string;
  readonly #object: object;
  /** The properties as they were before any program ran. */
  readonly #originals: ReadonlyMap<PropertyKey, PropertyDescriptor>;
  /** The properties that have a value per program, with the getter that was installed for each. */
  readonly #isolated = new Map<PropertyKey, { values: ByProgram; get: () => unknown }>();

  constructor(name: string, object: object) {
    this.name = name;
    this.#object = object;
    this.#originals = new Map(
      this.#keys().map((key) => [key, getOwnPropertyDescriptor(object, key)!]),
    );
  }

  /** Whether the running program has its own value for the property. */
  isOwn(key: PropertyKey): boolean {
    return this.#isolated.get(key)?.values.has(realmProgramOf()!) === true;
  }

  /** Whether it exists only because some program has added it. */
  isAdded(key: PropertyKey): boolean {
    return this.#isolated.has(key) && !this.#originals.has(key);
  }

  /**
   * Sets the property for these programs. An undefined descriptor restores the original for them.
   */
  define(
    key: PropertyKey,
    descriptor: PropertyDescriptor | undefined,
    owners: readonly RealmProgram[],
  ): void {
    const values =
      this.#isolated.get(key)?.values ?? new WeakMap<RealmProgram, PropertyDescriptor>();
    for (const owner of owners) {
      if (descriptor === undefined) values.delete(owner);
      else values.set(owner, descriptor);
    }
    const { get, set } = this.#accessors(key, values);
    this.#isolated.set(key, { values, get });
    // An enumerable addition would show in every `for … in` of every program.
    const enumerable = this.#originals.get(key)?.enumerable === true;
    defineProperty(this.#object, key, { configurable: true, enumerable, get, set });
  }

  /**
   * Finds the properties that changed since the last call, and isolates them for these programs.
   */
  collect(owners: readonly RealmProgram[]): void {
    for (const key of this.#keys()) {
      const current = getOwnPropertyDescriptor(this.#object, key)!;
      if (current.configurable === true && this.#isChanged(key, current))
        this.define(key, current, owners);
    }
  }

  /** Undoes all changes: removes added properties, and puts the original ones back. */
  restore(): void {
    for (const key of this.#keys())
      if (!this.#originals.has(key)) Reflect.deleteProperty(this.#object, key);
    for (const [key, original] of this.#originals) {
      const current = getOwnPropertyDescriptor(this.#object, key);
      const isReplaced = 'value' in original && !Object.is(current?.value, original.value);
      if (isReplaced || current === undefined || this.#isolated.has(key))
        defineProperty(this.#object, key, original);
    }
  }

  /**
   * The keys to track. The symbols of the global object are left out, because Node.js keeps its own
   * state under them.
   */
  #keys(): PropertyKey[] {
    const object = this.#object;
    return object === globalThis ? Object.getOwnPropertyNames(object) : Reflect.ownKeys(object);
  }

  /** Whether the property differs from its original, or from the accessor that isolates it. */
  #isChanged(key: PropertyKey, current: PropertyDescriptor): boolean {
    const isolated = this.#isolated.get(key);
    // oxlint-disable-next-line typescript/unbound-method -- it is only compared
    if (isolated !== undefined) return current.get !== isolated.get;
    const original = this.#originals.get(key);
    if (original === undefined) return true;
    // An original getter never counts as changed, because Node.js itself replaces its lazy getters
    // with values.
    return (
      'value' in original && key !== sharedSetting && !Object.is(current.value, original.value)
    );
  }

  /**
   * Creates the getter and setter of an isolated property. The getter returns the running program's
   * value, else the original one, else the inherited one.
   */
  #accessors(
    key: PropertyKey,
    values: ByProgram,
  ): Record<'get' | 'set', (value?: unknown) => unknown> {
    const object = this.#object;
    const before = this.#originals.get(key);
    // The value of a global is read now. A lazy getter of Node.js replaces the property when it is
    // called, so a later call would remove the accessors.
    const original = object === globalThis && before ? { value: valueOf(before, object) } : before;
    return {
      get: function (this: unknown): unknown {
        const found = values.get(realmProgramOf()!) ?? original;
        if (found !== undefined) return valueOf(found, this);
        const parent = Object.getPrototypeOf(object) as object | null;
        return parent === null ? undefined : Reflect.get(parent, key, this);
      },
      set: function (this: unknown, value: unknown): void {
        const program = realmProgramOf();
        const descriptor = { value, configurable: true, enumerable: true, writable: true };
        const found = values.get(program!);
        if (found?.set !== undefined) found.set.call(this, value);
        // An assignment through a subclass or an instance creates a property on that object.
        else if (this !== object) Reflect.defineProperty(Object(this) as object, key, descriptor);
        else if (program !== undefined) values.set(program, descriptor);
      },
    };
  }
}

/**
 * The one property that is never isolated: V8 ignores `Error.stackTraceLimit` if it is a getter. It
 * stays shared until the run ends.
 */
export const sharedSetting = 'stackTraceLimit';

const valueOf = (property: PropertyDescriptor, receiver: unknown): unknown =>
  property.get === undefined ? property.value : property.get.call(receiver);
