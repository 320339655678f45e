/**
 * Drops undefined fields, because under `exactOptionalPropertyTypes` an optional field may be
 * absent but not undefined.
 */
export const present = <T extends object>(fields: T): Present<T> =>
  Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Present<T>;

type Present<T> = { readonly [Name in keyof T]?: Exclude<T[Name], undefined> };
