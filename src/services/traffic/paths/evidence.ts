/** What shows whether a word of a path is data, or a part of the API. */

/** A string that the service has passed to a database, or that is in a row that it changed. */
export interface UsedValue {
  readonly value: string;
  readonly tables: readonly string[];
  /** Empty if it is unknown. */
  readonly column: string;
  /** It selects rows, as opposed to being stored in one. */
  readonly isSearched: boolean;
  readonly isInWrite?: boolean;
}

/** What the service did for one request. */
export interface ServiceUse {
  readonly status: number;
  /** The JSON of the response. */
  readonly shown: unknown;
  /** The rows that it changed. */
  readonly rows: readonly unknown[];
  readonly values: readonly UsedValue[];
  /** Equal for requests that run the same statements and change the same columns. */
  readonly behaviour: string;
}

/** The fields and columns that say which object is meant, unlike `status` or `type`. */
export const isIdentifyingName = (name: string): boolean =>
  /(?:name|slug|login|key|identifier|handle|title|code|id|path|ref|tag|label|alias|sku|hash|token)$/i.test(
    name,
  );

/** A service often normalises a name, and stores a path with a leading slash. */
export const normalPathValue = (text: string): string =>
  text.toLowerCase().replaceAll(/^\/|\/$/g, '');
