/**
 * Gives the `@node-rs` password-hashing add-ons salts from the run's seed. They would otherwise
 * draw them from the kernel, and the run would not replay.
 */

export type NativeCall = (...args: unknown[]) => unknown;
/** The functions that a native add-on exports, by name. */
export type AddOnExports = Readonly<Record<string, NativeCall>>;

/** Returns replacements for the functions of `@node-rs/bcrypt` that draw a salt. */
export function seededBcrypt(real: AddOnExports, newSalt: () => Buffer): AddOnExports {
  return {
    ...replace(real, 'hash', (hash, [password, cost, salt, ...rest]) =>
      hash(password, cost, salt ?? newSalt(), ...rest),
    ),
    ...replace(real, 'genSalt', (generate, args) => {
      // bcrypt writes salts in base64 with its own alphabet.
      const salt = base64(newSalt()).replaceAll(
        /./g,
        (c) => bcryptDigits[base64Digits.indexOf(c)]!,
      );
      // The real result has the form `$2b$COST$SALT`, with a salt of 22 characters.
      return mapResult(generate(...args), (result) => result.replace(/[^$]{22}/, salt));
    }),
  };
}

/** Returns replacements for the functions of `@node-rs/argon2` that draw a salt. */
export function seededArgon2(real: AddOnExports, newSalt: () => Buffer): AddOnExports {
  const withSalt = (userOptions: unknown): { readonly salt: Uint8Array } => {
    const options = Object(userOptions) as { readonly salt?: Uint8Array };
    return Object.create(options, { salt: { value: options.salt ?? newSalt() } });
  };
  return {
    ...replace(real, 'hashRaw', (hash, [password, options]) => hash(password, withSalt(options))),
    ...replace(real, 'hash', (hash, [password, userOptions]) => {
      const options = withSalt(userOptions);
      return mapResult(hash(password, options), (result) => {
        // An encoded hash ends with `$SALT$HASH`.
        const fields = result.split('$');
        const salt = base64(options.salt);
        if (fields.at(-2) === salt) return result;
        // Version 1 of the package honours the salt option only for raw hashes. So the raw hash is
        // computed, and replaces the last two fields.
        const raw = real['hashRawSync']!(password, options) as Uint8Array;
        return [...fields.slice(0, -2), salt, base64(raw)].join('$');
      });
    }),
  };
}

/** Replaces a function and its synchronous form. */
const replace = (
  real: AddOnExports,
  name: string,
  call: (original: NativeCall, args: unknown[]) => unknown,
): AddOnExports =>
  Object.fromEntries(
    [name, `${name}Sync`].map((each) => [each, (...args: unknown[]) => call(real[each]!, args)]),
  );

const mapResult = (result: unknown, map: (result: string) => string): unknown =>
  result instanceof Promise ? result.then(map) : map(result as string);

const base64 = (bytes: Uint8Array): string =>
  Buffer.from(bytes).toString('base64').replaceAll('=', '');

const alphanumerics = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const base64Digits = `${alphanumerics}+/`;
const bcryptDigits = `./${alphanumerics}`;
