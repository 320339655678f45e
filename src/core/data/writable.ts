/** The same type without `readonly`, for the code that owns the object. */
export type Writable<T> = { -readonly [Field in keyof T]: T[Field] };
