import { expect, test } from 'vitest';
import { withoutConnections } from './shell-variables.ts';

const named = (names: string) => Object.fromEntries(names.split(' ').map((name) => [name, 'x']));

test('withholds connection settings and credentials, by name or by value', () => {
  const shell = {
    ...named('DATABASE_URL PGSERVICE MYSQL_PWD DB_NAME AWS_PROFILE GITHUB_TOKEN https_proxy'),
    STORE: 'redis://localhost',
    PARTNER: 'https://me:secret@partner.test',
  };
  expect(withoutConnections(shell)).toEqual({});
});

test('keeps what locates and tunes tools', () => {
  const shell = named('PATH PWD HOME LANG VIRTUAL_ENV JAVA_HOME ORACLE_HOME NODE_OPTIONS DEBUG');
  expect(withoutConnections(shell)).toEqual(shell);
});
