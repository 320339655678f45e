/** Decides by its name whether a field, column, header or variable holds a secret. */

/** `if-random` is for ambiguous names: a `token` may be a login, or a lock's fencing token 17. */
export type Secrecy = 'always' | 'if-random' | undefined;

export const strictest = (all: readonly Secrecy[]): Secrecy =>
  all.includes('always') ? 'always' : all.find(Boolean);

/** Only the end counts, so that `password_changed_at` and `token_type` stay readable. */
const always =
  /(?:passw(?:or)?d|passphrase|passcode|requirepass|masterauth|_pwd|secret|credential|authorization|(?:access|refresh|auth|api|session|reset|private|secret|signing|encryption)_?(?:token|key))s?(?:_?(?:hash|digest|confirm|confirmation|base|\d))?$/;
const ifRandom =
  /(?:token|cookie|signature|session|sess(?:ion)?_?id|_(?:pass|salt|sess|sid|sig|jwt|auth|csrf|xsrf))s?(?:_?(?:hash|digest))?$/;
const stems = 'pass|salt|pwd|secret|credential|auth|token|key|cookie|sig|sess|sid|jwt|srf';

const cachedMax = 10_000;
const nameLengthMax = 128;

export class SecretNames {
  readonly #added = new Set<string>();
  readonly #cache = new Map<string, Secrecy>();
  #stems = new RegExp(stems, 'i');

  add(names: readonly string[]): void {
    for (const name of names) this.#added.add(snakeCase(name));
    const lastWords = Array.from(this.#added, (name) => name.split('_').at(-1));
    this.#stems = new RegExp([stems, ...lastWords].join('|'), 'i');
    this.#cache.clear();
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

  #classify(name: string): Secrecy {
    if (always.test(name) || this.#added.values().some((added) => name.endsWith(added)))
      return 'always';
    return ifRandom.test(name) ? 'if-random' : undefined;
  }
}

/** `X-Api-Key` and `xApiKey` both become `_x_api_key`. */
const snakeCase = (name: string): string =>
  `_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')}`
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '_')
    .replace(/_$/, '');
