/** Seeded salts for the add-ons of `@node-rs`, which would draw them from the kernel. */

export type NativeCall = (...given: unknown[]) => unknown;
export type Binding = Readonly<Record<string, NativeCall>>;

export function seededBcrypt(real: Binding, newSalt: () => Buffer): Binding {
  return {
    ...replace(real, 'hash', (hash, [password, cost, salt, ...rest]) =>
      hash(password, cost, salt ?? newSalt(), ...rest),
    ),
    ...replace(real, 'genSalt', (generate, given) => {
      const salt = base64(newSalt()).replaceAll(
        /./g,
        (c) => bcryptDigits[base64Digits.indexOf(c)]!,
      );
      return mapResult(generate(...given), (result) => result.replace(/[^$]{22}/, salt));
    }),
  };
}

export function seededArgon2(real: Binding, newSalt: () => Buffer): Binding {
  const salted = (given: unknown): { readonly salt: Uint8Array } => {
    const options = Object(given) as { readonly salt?: Uint8Array };
    return Object.create(options, { salt: { value: options.salt ?? newSalt() } });
  };
  return {
    ...replace(real, 'hashRaw', (hash, [password, options]) => hash(password, salted(options))),
    ...replace(real, 'hash', (hash, [password, given]) => {
      const options = salted(given);
      return mapResult(hash(password, options), (result) => {
        const fields = result.split('$');
        const salt = base64(options.salt);
        if (fields.at(-2) === salt) return result;
        // Version 1 uses the option only for raw hashes.
        const raw = real['hashRawSync']!(password, options) as Uint8Array;
        return [...fields.slice(0, -2), salt, base64(raw)].join('$');
      });
    }),
  };
}

/** Replaces a function and its synchronous form. */
const replace = (
  real: Binding,
  name: string,
  call: (original: NativeCall, given: unknown[]) => unknown,
): Binding =>
  Object.fromEntries(
    [name, `${name}Sync`].map((each) => [each, (...given: unknown[]) => call(real[each]!, given)]),
  );

const mapResult = (result: unknown, map: (result: string) => string): unknown =>
  result instanceof Promise ? result.then(map) : map(result as string);

const base64 = (bytes: Uint8Array): string =>
  Buffer.from(bytes).toString('base64').replaceAll('=', '');

const alphanumerics = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const base64Digits = `${alphanumerics}+/`;
const bcryptDigits = `./${alphanumerics}`;
