/**
 * Copies a value like a round trip through JSON: the same result as
 * `JSON.parse(JSON.stringify(value))`, several times faster for plain data.
 */
export function jsonCopy<T>(value: T): T {
  return copy(value) as T;
}

function copy(value: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  // JSON has no negative zero.
  if (typeof value === 'number') return value === 0 ? 0 : Number.isFinite(value) ? value : null;
  if (typeof value === 'object') return Array.isArray(value) ? copyArray(value) : copyObject(value);
  if (typeof value === 'bigint') throw new TypeError('a BigInt cannot be sent as JSON');
  return undefined;
}

/** Holes and values that JSON cannot express become null. */
function copyArray(values: readonly unknown[]): unknown[] {
  // An array that grows by `push` reserves 17 slots, and most arrays here have one element.
  // oxlint-disable-next-line unicorn/no-new-array
  const copied = new Array<unknown>(values.length);
  for (let i = 0; i < values.length; i++) copied[i] = copy(values[i]) ?? null;
  return copied;
}

/** Fields whose values JSON cannot express are left out. */
function copyObject(value: object): unknown {
  if ((value as { toJSON?: unknown }).toJSON !== undefined) {
    const text = JSON.stringify(value) as string | undefined;
    return text === undefined ? undefined : (JSON.parse(text) as unknown);
  }
  const copied: Record<string, unknown> = {};
  // V8 runs this form of the loop without a list of names and without looking them up.
  for (const name in value) {
    if (!Object.prototype.hasOwnProperty.call(value, name)) continue;
    const field = copy((value as Record<string, unknown>)[name]);
    if (field === undefined) continue;
    if (name === '__proto__') defineField(copied, name, field);
    else copied[name] = field;
  }
  return copied;
}

/** Assigning to `__proto__` would set the prototype instead of adding a field. */
const defineField = (copied: object, name: string, value: unknown): unknown =>
  Object.defineProperty(copied, name, {
    value,
    writable: true,
    enumerable: true,
    configurable: true,
  });
