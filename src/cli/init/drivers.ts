/** Detects the databases of a Python, Java, Ruby or PHP application from the drivers it uses. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { Sourced } from './detected-facts.ts';
import { readProjectFile } from './project-files.ts';
import { serverOfImage, type StockServer } from './stock-servers.ts';

const manifests = [
  '{requirements*.txt,requirements/*.txt,pyproject.toml,setup.py,Pipfile}',
  '{pom.xml,build.gradle,build.gradle.kts,Gemfile,composer.json}',
];

const drivers = {
  postgres: /\b(psycopg2?|org\.postgresql|pdo_pgsql|(?<=gem ['"])pg)\b/i,
  mysql: /\b(mysqlclient|pymysql|mysql-connector|mariadb-java-client|mysql2|trilogy|pdo_mysql)\b/i,
  redis: /\b(p?redis|jedis)\b/i,
};

/** Searches the manifests in the application's `folder` and in the project's `root`. */
export function serversOfManifests(root: string, folder: string): readonly Sourced<StockServer>[] {
  const files = [...new Set([folder, '.'])]
    .flatMap((each) =>
      globSync(manifests, { cwd: join(root, each) }).map((name) => join(each, name)),
    )
    .toSorted()
    .map((file) => ({ file, text: withoutComments(readProjectFile(join(root, file)) ?? '') }));
  return Object.entries(drivers).flatMap(([image, pattern]) =>
    files.flatMap(({ file, text }) => {
      const driver = pattern.exec(text)?.[0];
      return driver ? [{ value: serverOfImage(image)!, from: `${file} (${driver})` }] : [];
    }),
  );
}

const withoutComments = (text: string): string =>
  text.replaceAll(/(?<!\S)(#|\/\/).*|<!--[^]*?(-->|$)/g, '');
