/**
 * Keeps the root account of the official MySQL and MariaDB images usable by dsp, which needs it for
 * `dsp explore`, and for `sql` if there is no other account. A login that works in the user's own
 * Compose project still works.
 */
import type { Service } from '../project/service.ts';

/** They expire root's password, or limit the hosts that it may connect from. */
const restriction = /^(MYSQL|MARIADB)_(ONETIME_PASSWORD|ROOT_HOST(_FILE)?)$/;
const random = /^(MYSQL|MARIADB)_RANDOM_ROOT_PASSWORD$/;
const chosen = /^(MYSQL|MARIADB)_ROOT_PASSWORD(_FILE)?$/;

/** Not empty, because `mysql -p"$MYSQL_ROOT_PASSWORD"` in an init script would then prompt. */
const inPlaceOfRandom = 'dsp-root-password';

export interface WithRoot {
  readonly environment: Service['environment'];
  /** The variables that were left out. */
  readonly dropped: readonly string[];
}

export function withUsableRoot(written: Service['environment']): WithRoot {
  // To the images, any value but the empty one means yes, even `no`.
  const names = Object.keys(written).filter((name) => written[name] !== '');
  const dropped = names.filter(
    (name) => random.test(name) || (restriction.test(name) && written[name] !== '%'),
  );
  const needsPassword =
    names.some((name) => random.test(name)) && !names.some((name) => chosen.test(name));
  const kept = Object.entries(written).filter(([name]) => !dropped.includes(name));
  return {
    environment: {
      ...Object.fromEntries(kept),
      ...(needsPassword && { MYSQL_ROOT_PASSWORD: inPlaceOfRandom }),
    },
    dropped,
  };
}
