/**
 * Outside Docker, the installed MySQL or MariaDB stands in for the image that a role names. This
 * module gives it those defaults of the image that can change a verdict.
 *
 * For example, two transactions read a balance of 10 under REPEATABLE READ, and each writes 11.
 * MySQL commits both, so an update is lost. MariaDB from 11.6 on rejects the second, which would
 * hide the bug.
 */
import { tagOf } from '../../compose/project/images.ts';
import type { DatabaseSettings } from './options.ts';

export interface StandIn {
  /** The image's defaults, followed by the given settings. */
  readonly settings: DatabaseSettings;
  /** Says which server stands in for the image, for the user. */
  readonly note: string;
}

/** `server` is the installed one: `MariaDB 11.8.3`. */
export function standInFor(image: string, server: string, requested: DatabaseSettings): StandIn {
  const valueOf = (name: RegExp): string | undefined =>
    Object.entries(requested)
      .findLast(([each]) => name.test(each))?.[1]
      .toString();
  const isMariadb = /mariadb/.test(image);
  const tag = tagOf(image);
  // Use the requested character set, or else the one that the requested collation begins with, or
  // else the image's default. `uca…` collations name no character set. The default collation is not
  // imitated: it would clash with that of a table that names only its character set.
  const characterSet =
    valueOf(/character.set.server$/) ??
    /^(?!uca)\w+?(?=_)/.exec(valueOf(/collation.server$/) ?? '')?.[0] ??
    (isAtLeast(tag, isMariadb ? [10, 5] : [8]) ? 'utf8mb4' : 'latin1');
  const snapshotIsolation =
    valueOf(/innodb.snapshot.isolation$/) ?? (isMariadb && isAtLeast(tag, [11, 6]) ? 'ON' : 'OFF');
  const canIsolate = hasSnapshotIsolation(server);
  const defaults = {
    character_set_server: characterSet,
    ...(canIsolate && { innodb_snapshot_isolation: snapshotIsolation }),
  };
  const shown = Object.entries(defaults).map((entry) => entry.join('='));
  const caveat =
    !canIsolate && /^(on|1|true)$/i.test(snapshotIsolation)
      ? '; it has no innodb_snapshot_isolation, so it allows lost updates that the image rejects'
      : '';
  const supported = Object.entries(requested).filter(
    (entry) => !(server.startsWith('MariaDB') && onlyInMysql.test(entry.join('='))),
  );
  return {
    settings: { ...defaults, ...Object.fromEntries(supported) },
    note: `${server} stands in for ${image}, with ${shown.join(' and ')}${caveat}`,
  };
}

/** Matches settings that are dropped for MariaDB. It refuses them, and its defaults are close. */
const onlyInMysql =
  /^(mysql.native.password|authentication.policy|(skip.)?mysqlx)|=utf8mb4_0900_ai_ci$/;

/**
 * Whether the server has `innodb_snapshot_isolation`. MariaDB added it to several release series at
 * once, so the version is compared with the first release of its own series that has it.
 */
function hasSnapshotIsolation(server: string): boolean {
  const [name, version = ''] = server.split(' ');
  const firstInSeries = ['10.6.18', '10.11.8', '11.0.6', '11.1.5', '11.2.4'].find((each) =>
    version.startsWith(each.replace(/\d+$/, '')),
  );
  return (
    name === 'MariaDB' && isAtLeast(version, (firstInSeries ?? '11.4.2').split('.').map(Number))
  );
}

/** Compares versions. A missing part counts as the newest, as in the tags `11` and `latest`. */
function isAtLeast(version: string, least: readonly number[]): boolean {
  const parts = /^\d+(\.\d+)*/.exec(version)?.[0].split('.') ?? [];
  const differences = least.map((part, index) => Number(parts[index] ?? Infinity) - part);
  return (differences.find((difference) => difference !== 0) ?? 0) >= 0;
}
