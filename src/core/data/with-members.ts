/**
 * The same object with some members replaced. Other getters stay live, which they would not in a
 * copy made by `{ ...original }`.
 */
export const withMembers = <T extends object>(original: T, members: Partial<T>): T =>
  Object.create(original, Object.getOwnPropertyDescriptors(members)) as T;
