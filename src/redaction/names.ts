/** Decides by its name whether a field, column, header or variable holds a secret. */
import * as words from './secret-words.ts';

/** `if-random` is for ambiguous names: a `token` may be a login, or a lock's fencing token 17. */
export type Secrecy = 'always' | 'if-random' | undefined;

export const strictest = (all: readonly Secrecy[]): Secrecy =>
  all.includes('always') ? 'always' : all.find(Boolean);

/** In a table such as `sessions` or `api_keys`, these hold the secret. */
export const contentColumn =
  /^\W?(?:id|(?:\w+_)?(?:key|value|data|payload|content|hash|digest|sha\d*|code))\W?$/i;

// These patterns match names in snake case with a leading `_`. `forms` matches up to three suffixes
// that say how a secret is stored, such as `_hash`. The bound keeps backtracking cheap.
const forms = `(?:_?${words.formWord}(?!\\d)){0,3}`;
/**
 * Matches the end of a word, after an optional plural and form words. PostgreSQL folds an unquoted
 * `passwordHash` to one word, which must match, whereas `secretary` must not.
 */
const wordEnd = `s?(?:${words.formWord}(?!\\d)){0,3}(?=_|$)`;
/** Rejects a name whose last word only describes the secret, as in `password_changed_at`. */
const notMetadata = `(?!.*_${words.metadataWord}s?$)`;

const atEnd = (word: string): string => `${word}s?${forms}$`;
const anywhere = (word: string): string => `${word}${wordEnd}${notMetadata}`;
const either = (...patterns: string[]): RegExp => new RegExp(patterns.join('|'));

const always = either(
  anywhere(words.strongWord),
  atEnd(words.topicWord),
  `${words.pinWord}${forms}$`,
);
const ifRandom = either(
  anywhere(words.ambiguousWord),
  anywhere(words.topicWord),
  atEnd(words.shortWord),
);
const endsInAmbiguousWord = either(atEnd(words.ambiguousWord), atEnd(words.shortWord));

/** Only these suffixes exempt a name that the user added, so `tax` also covers `tax_id`. */
const notMetadataOfAdded = '(?!.*_(?:at|count|enabled|required|valid|verified)$)';

export type NameRule = Pick<SecretNames, 'secrecyOf'>;

const cachedMax = 10_000;
const nameLengthMax = 128;
/** A shorter added name must start a word, or else `age` would match `message`. */
const suffixLengthMin = 4;

export class SecretNames {
  readonly #added = new Set<string>();
  readonly #cache = new Map<string, Secrecy>();
  #addedPattern: RegExp | undefined;
  /** Matches fragments of which every secret name has at least one. */
  #stems = new RegExp(words.stems, 'i');

  /** Adds names that the user has declared secret. */
  add(names: readonly string[]): void {
    for (const name of names) this.#added.add(snakeCase(name).slice(1));
    if (this.#added.size === 0) return;
    const added = Array.from(this.#added, patternOf).join('|');
    this.#addedPattern = new RegExp(`(?:${added})${wordEnd}${notMetadataOfAdded}`);
    const lastWords = Array.from(this.#added, (name) => name.replace(/^.*_|y$/g, ''));
    this.#stems = new RegExp([words.stems, ...lastWords].join('|'), 'i');
    this.#cache.clear();
  }

  /** The rule of the added names alone. Undefined if there are none. */
  get declared(): NameRule | undefined {
    const pattern = this.#addedPattern;
    const isDeclared = (name: string): boolean =>
      this.secrecyOf(name) === 'always' && pattern!.test(snakeCase(name));
    return pattern && { secrecyOf: (name) => (isDeclared(name) ? 'always' : undefined) };
  }

  /** A fast test that rules out most strings. */
  mayOccurIn(text: string): boolean {
    return this.#stems.test(text);
  }

  secrecyOf(name: string): Secrecy {
    if (name.length > nameLengthMax || !this.mayOccurIn(name)) return undefined;
    if (this.#cache.size > cachedMax) this.#cache.clear();
    if (!this.#cache.has(name)) this.#cache.set(name, this.#classify(snakeCase(name)));
    return this.#cache.get(name);
  }

  /** The secrecy of a column, which may also follow from its table's name. */
  secrecyIn(table: string, column: string): Secrecy {
    const isContent = this.secrecyOf(table) !== undefined && contentColumn.test(column);
    return this.secrecyOf(column) ?? (isContent ? 'if-random' : undefined);
  }

  /** True for `SECRET_PROD` and `BOT_TOKEN`, but `SESSION_CACHE` is more likely a setting. */
  isSecretVariable(name: string): boolean {
    const secrecy = this.secrecyOf(name);
    return secrecy === 'if-random' ? endsInAmbiguousWord.test(snakeCase(name)) : !!secrecy;
  }

  #classify(name: string): Secrecy {
    if (this.#addedPattern?.test(name)) return 'always';
    if (always.test(name)) return words.flagPrefix.test(name) ? 'if-random' : 'always';
    return ifRandom.test(name.replace(words.publicToken, '')) ? 'if-random' : undefined;
  }
}

/** Returns a pattern for an added name that also matches its plural, and it without separators. */
function patternOf(added: string): string {
  const start = added.length < suffixLengthMin ? '_' : '';
  const singular = added.replaceAll('_', '_?');
  return start + singular.replace(/y$/, '(?:y|ie)').replace(/(?<=[sxh])$/, '(?:es)?');
}

/** `X-Api-Key`, `xApiKey` and `XAPIKey` all end in `api_key`. `IBANs` is one word. */
const snakeCase = (name: string): string =>
  `_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z](?!s(?![a-z]))[a-z])/g, '_')}`
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '_')
    .replace(/_$/, '');
