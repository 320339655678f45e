/** An object as its owner sees it, who updates the fields that others only read. */
export type Writable<T> = { -readonly [Field in keyof T]: T[Field] };
