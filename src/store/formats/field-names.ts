/** Accepts an operation's field names in any letter case: Go and C# write `Process` and `Value`. */

const fields: ReadonlySet<string> = new Set('type process f key value error index time'.split(' '));

export const isFieldInOtherCase = (name: string): boolean =>
  !fields.has(name) && fields.has(name.toLowerCase());

/**
 * Adds the lower-case names that the record lacks. Keys inside values are data and stay as they
 * are. Throws `duplicateError` if two spellings compete for one name.
 */
export function withLowerCaseFields(
  record: object,
  duplicateError: (name: string) => Error,
): object {
  let result = record;
  for (const name in record) {
    if (!isFieldInOtherCase(name)) continue;
    const lower = name.toLowerCase();
    if (lower in record) continue;
    if (lower in result) throw duplicateError(lower);
    if (result === record) result = { ...record };
    Reflect.set(result, lower, Reflect.get(record, name));
  }
  return result;
}
