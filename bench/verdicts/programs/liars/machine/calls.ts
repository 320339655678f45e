/** A part of the store's data, as its calls by name. */
export type Calls = Readonly<Record<string, (...args: never[]) => unknown>>;
