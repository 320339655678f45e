/**
 * Keeps the root account of the official MySQL and MariaDB images usable by dsp, which needs it for
 * `dsp explore`, and for `sql` if there is no other account. A login that works in the user's own
 * Compose project still works.
 */
import type { Service } from '../project/service.ts';

/** Variables that expire root's password, or limit the hosts from which root may connect. */
const restriction = /^(MYSQL|MARIADB)_(ONETIME_PASSWORD|ROOT_HOST(_FILE)?)$/;
const randomPassword = /^(MYSQL|MARIADB)_RANDOM_ROOT_PASSWORD$/;
const chosenPassword = /^(MYSQL|MARIADB)_ROOT_PASSWORD(_FILE)?$/;

/**
 * The password that root gets instead of a random one. It is not empty, because `mysql
 * -p"$MYSQL_ROOT_PASSWORD"` would then prompt.
 */
const substitutePassword = 'dsp-root-password';

export interface WithRoot {
  readonly environment: Service['environment'];
  /** The variables that were left out. */
  readonly dropped: readonly string[];
}

/**
 * Removes the variables that would lock dsp out of the root account. A root host of `%` allows
 * every host, so it stays.
 */
export function withUsableRoot(original: Service['environment']): WithRoot {
  // The images treat any non-empty value as true, even `no`.
  const names = Object.keys(original).filter((name) => original[name] !== '');
  const dropped = names.filter(
    (name) => randomPassword.test(name) || (restriction.test(name) && original[name] !== '%'),
  );
  const needsPassword =
    names.some((name) => randomPassword.test(name)) &&
    !names.some((name) => chosenPassword.test(name));
  const kept = Object.entries(original).filter(([name]) => !dropped.includes(name));
  return {
    environment: {
      ...Object.fromEntries(kept),
      ...(needsPassword && { MYSQL_ROOT_PASSWORD: substitutePassword }),
    },
    dropped,
  };
}
