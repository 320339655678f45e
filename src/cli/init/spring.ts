/** The Spring Boot profile that goes with a database, such as `application-postgres.properties`. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseConnection } from './database.ts';
import { readProjectFile } from './project-files.ts';

export interface SpringProfiles {
  /** The profiles that have a configuration file. */
  readonly available: readonly string[];
  readonly active: readonly string[];
}

export function springProfilesIn(folder: string): SpringProfiles {
  const cwd = join(folder, 'src/main/resources');
  const files = globSync('application*.{properties,yml,yaml}', { cwd }).toSorted();
  const defaults = files
    .filter((file) => file.startsWith('application.'))
    .map((file) => readProjectFile(join(cwd, file)))
    .join('\n')
    .replaceAll(/#.*/g, '');
  return {
    available: files.flatMap((file) => /^application-(.+)\.\w+$/.exec(file)?.[1] ?? []),
    active: activeSetting.exec(defaults)?.[1]?.match(/\w[\w.-]*/g) ?? [],
  };
}

/**
 * Matches the active profiles in a properties or YAML file. For `${NAME:a,b}` it captures the
 * default.
 */
const activeSetting =
  /\bprofiles(?:\.|:\s+)active *[=:] *["']?(?:\$\{[\w.]+:)?([\w.,"'[ -]*(?:\n *- .*)*)/;

const databaseProfile = /^(h2|hsql(db)?|derby|sqlite|postgres(ql)?|mysql|mariadb|oracle|mssql)$/;

/**
 * Returns the value for `SPRING_PROFILES_ACTIVE`: the active profiles without those of other
 * databases, plus this database's. Undefined if the database has no profile.
 */
export function profilesFor(
  { available, active }: SpringProfiles,
  { kind }: DatabaseConnection,
): string | undefined {
  const names = { postgres: ['postgres', 'postgresql'], mysql: ['mysql', 'mariadb'], redis: [] };
  const profile = names[kind].find((name) => available.includes(name));
  // The last profile's settings win.
  return profile && [...active.filter((name) => !databaseProfile.test(name)), profile].join(',');
}
