/**
 * Live bindings for ES modules. An export is a `Binding`, and each importer follows it with a
 * setter that updates its local variable. Also makes CommonJS, JSON and built-in modules
 * importable.
 */

export type Setter = (value: unknown) => void;

export class Binding {
  value: unknown;
  readonly #followers: Setter[] = [];

  constructor(value?: unknown) {
    this.value = value;
  }

  set(value: unknown): void {
    this.value = value;
    for (const follower of this.#followers) follower(value);
  }

  /** Calls the setter at every change, and at once if the binding already has a value. */
  follow(follower: Setter): void {
    this.#followers.push(follower);
    if (this.value !== undefined) follower(this.value);
  }
}

export interface Importable {
  /** Runs the module once. Returns a promise while a top-level `await` is pending. */
  evaluate(): Promise<unknown> | undefined;
  /** The export with this name, or without a name the namespace. */
  binding(name?: string): Binding | undefined;
}

export const newNamespace = (): object =>
  Object.defineProperty(Object.setPrototypeOf({}, null) as object, Symbol.toStringTag, {
    value: 'Module',
  });

/**
 * Adds exports as getters, because reading an export of a CommonJS module may load code or warn.
 */
export function addExports(
  namespace: object,
  names: Iterable<string>,
  getterOf: (name: string) => (() => unknown) | undefined,
): void {
  for (const name of [...names].toSorted()) {
    const get = Object.hasOwn(namespace, name) ? undefined : getterOf(name);
    if (get !== undefined) Reflect.defineProperty(namespace, name, { enumerable: true, get });
  }
}

/** CommonJS, JSON or a module of Node.js. Its exports are known only when it has run. */
export class ForeignModule implements Importable {
  readonly #load: () => unknown;
  readonly #isRequired: boolean;
  readonly #bindings = new Map<string | undefined, Binding>();
  #loaded: { readonly exports: unknown } | undefined;

  /**
   * `load` runs the module and returns its `module.exports`. `isRequired` says that the importer is
   * TypeScript that would be compiled to CommonJS, and so honours `__esModule`.
   */
  constructor(load: () => unknown, isRequired = false) {
    this.#load = load;
    this.#isRequired = isRequired;
  }

  evaluate(): undefined {
    if (this.#loaded !== undefined) return;
    this.#loaded = { exports: this.#load() };
    for (const [name, binding] of this.#bindings) binding.set(this.#valueOf(name));
  }

  binding(name?: string): Binding {
    if (!this.#bindings.has(name))
      this.#bindings.set(name, new Binding(this.#loaded && this.#valueOf(name)));
    return this.#bindings.get(name)!;
  }

  /** The names of the exports. Empty before the module has run, and for a primitive or an array. */
  names(): string[] {
    const exports = this.#loaded?.exports;
    return exports !== Object(exports) || Array.isArray(exports) ? [] : Object.keys(exports!);
  }

  /** The value of an export, or the namespace object if `name` is undefined. */
  #valueOf(name: string | undefined): unknown {
    const exports = this.#loaded!.exports as Record<string, unknown> | null | undefined;
    // The default export is `module.exports` itself, unless `__esModule` is honoured and set.
    if (name === 'default' && !(this.#isRequired && exports?.['__esModule'])) return exports;
    if (name !== undefined) return exports?.[name];
    // Without `esModuleInterop`, TypeScript calls the result of `import * as express`.
    if (this.#isRequired && typeof exports === 'function') return exports;
    const namespace = newNamespace();
    const marker = exports && Object.hasOwn(exports, '__esModule') ? ['__esModule'] : [];
    addExports(
      namespace,
      [...this.names(), ...marker, 'default'],
      (each) => () => this.#valueOf(each),
    );
    return Object.preventExtensions(namespace);
  }
}
