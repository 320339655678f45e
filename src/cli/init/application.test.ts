import { expect, test } from 'vitest';
import { type Files, projectFolder } from '../../compose/project/folder.fixture.ts';
import { fullHost } from './folder.fixture.ts';
import { serviceScaffold } from './service-scaffold.ts';
import { surveyProject } from './survey.ts';

const configOf = (files: Files): string =>
  serviceScaffold(surveyProject(projectFolder(files), [], { host: fullHost }));

const django = { 'shop/manage.py': 'django' };

test('finds Django one folder down, but not in an example', () => {
  const example = { 'an-example/manage.py': 'django' };
  expect(configOf({ ...example, ...django })).toMatch(/workingFolder: 'shop'[^]*runserver/);
  expect(configOf(example)).not.toContain('runserver');
});

test('ignores a Dockerfile that only installs tools', () => {
  const Dockerfile = 'FROM debian\nRUN apt-get install python3\n';
  expect(configOf({ ...django, Dockerfile })).not.toContain('docker');
  expect(configOf({ ...django, Dockerfile: `${Dockerfile}COPY . .` })).toContain("'docker'");
});

test.each<[Files, string[]]>([
  [{ ...django, 'requirements.txt': 'psycopg2-binary\ndjango-redis' }, ['postgres', 'redis']],
  [{ ...django, 'shop/requirements/base.txt': '# psycopg\nPyMySQL==1' }, ['mysql']],
  [{ 'pom.xml': 'spring-boot <!--\norg.postgresql --> mysql-connector-j' }, ['mysql']],
  [{ 'bin/rails': '', Gemfile: 'gem "pg"\n# gem "redis"' }, ['postgres']],
  [{ 'bin/rails': '', Gemfile: 'gem "sqlite3"' }, []],
])('the drivers in %j add %j', (files, roles) => {
  expect(configOf(files).match(/(postgres|mysql|redis)(?=\()/g) ?? []).toEqual(roles);
});

test('a migration becomes a job if there is a database role, and a FILL IN otherwise', () => {
  const open = /FILL IN: .*manage.py migrate/;
  expect(configOf(django)).toMatch(open);
  const text = configOf({ ...django, Pipfile: 'psycopg = "*"' });
  expect(text).toContain('migrate: { ...app, job: true');
  expect(text).not.toMatch(open);
});
