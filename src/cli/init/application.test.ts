import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Files, projectFolder } from '../../compose/project/folder.fixture.ts';
import { fullHost } from './folder.fixture.ts';
import { init } from './init.ts';

/** `kind/evidence.medium.test.ts` tests which projects need the flag. */
function initialized(files: Files) {
  const dsp = new URL('../../../', import.meta.url);
  const { written, rows } = init(projectFolder(files), undefined, [], dsp, {
    host: fullHost,
    kind: 'service',
  });
  return { text: readFileSync(written[0]!, 'utf8'), rows: rows.map((row) => row.join(' | ')) };
}

const configOf = (files: Files): string => initialized(files).text;

const npm = (dependencies: string, scripts: object = { start: 'node a.js' }): string =>
  JSON.stringify({
    scripts,
    dependencies: Object.fromEntries(dependencies.split(' ').map((name) => [name, '1'])),
  });

const lockFile = JSON.stringify({
  packages: {
    'node_modules/dsp-harness': { dependencies: { pg: '8' } },
    'node_modules/flags': { dependencies: { pg: '8' } },
    'node_modules/pg': {},
  },
});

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
  [
    { 'go.mod': 'github.com/jackc/pgx/v5 v5\ngithub.com/redis/go-redis/v9 v9' },
    ['postgres', 'redis'],
  ],
  [{ 'go.mod': 'github.com/gin-gonic/gin v1\ngithub.com/lib/pq v1 // indirect' }, []],
  [{ 'Cargo.toml': 'sqlx = { features = ["mysql"] }' }, ['mysql']],
  [{ 'mix.exs': '{:postgrex, ">= 0"}' }, ['postgres']],
  [{ 'src/Shop.Api/Shop.Api.csproj': '<PackageReference Include="Npgsql" />' }, ['postgres']],
  [{ 'pom.xml': 'spring-boot', 'store/pom.xml': 'org.postgresql' }, ['postgres']],
  [{ 'pom.xml': 'spring-boot', 'examples/a/pom.xml': 'org.postgresql' }, []],
  [{ 'package.json': npm('prisma'), 'prisma/schema.prisma': 'provider = "mysql"' }, ['mysql']],
  [{ 'package.json': npm('pg mysql2') }, ['postgres']],
  [{ 'package.json': npm('pg mysql2'), '.env.example': 'DB_CLIENT=mysql2' }, ['mysql']],
  [{ 'package.json': npm('@types/pg') }, []],
  [{ 'package.json': npm('flags'), 'package-lock.json': lockFile }, ['postgres']],
  [
    { 'package.json': npm('flags', {}), 'node_modules/flags/package.json': npm('koa mysql2') },
    ['mysql'],
  ],
  [{ 'package.json': npm('dsp-harness'), 'package-lock.json': lockFile }, []],
  [{ 'package.json': npm('flags sqlite3'), 'package-lock.json': lockFile }, []],
  [{ artisan: '', '.env.example': 'DB_CONNECTION=pgsql\nREDIS_HOST=a' }, ['postgres']],
  [
    {
      artisan: '',
      'config/database.php': "'default' => env('DB_CONNECTION', 'mysql'),\n'driver' => 'pgsql'",
    },
    ['mysql'],
  ],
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

const goServer = 'func main() {\n  http.ListenAndServe(":80", nil)\n}';

test.each<[Files, RegExp]>([
  [
    { 'go.mod': '', 'cmd/api/main.go': goServer, 'cmd/tool/main.go': 'func main() {}' },
    /go build -o bin\/server \.\/cmd\/api/,
  ],
  [
    { 'Cargo.toml': '[package]\nname = "shop"\n[dependencies]\naxum = "1"', 'src/main.rs': '' },
    /target\/debug\/shop/,
  ],
  [{ 'requirements.txt': 'fastapi', 'shop/main.py': 'api = FastAPI()' }, /uvicorn shop\.main:api/],
  [
    { Pipfile: 'flask', 'shop/__init__.py': '  a = Flask()', 'run.py': 'app = create_app()' },
    /--app=run:app/,
  ],
  [
    { 'mix.exs': '{:phoenix, "1"}, {:ecto_sql, "3"}, {:postgrex, "1"}' },
    /phx\.server[^]*ecto\.migrate/,
  ],
  [{ 'composer.json': '"symfony/framework-bundle"', 'public/index.php': '' }, /php -S/],
  [
    {
      'package.json': npm('vite', { start: 'vite' }),
      'server/go.mod': 'lib/pq',
      'server/a.go': goServer,
    },
    /cd server && go build/,
  ],
  [
    {
      'package.json': npm('turbo', { dev: 'turbo dev' }),
      'apps/web/package.json': npm('next'),
      'apps/shop/package.json': npm('koa pg'),
    },
    /apps\/shop\/package\.json|workingFolder: 'apps\/shop'/,
  ],
  [{ 'index.php': '' }, /FILL IN: what starts the service/],
  [{ Dockerfile: 'FROM acme\nEXPOSE 80 443 22' }, /client: 80/],
  [
    { 'go.mod': 'lib/pq\nhashicorp/memberlist', Dockerfile: 'FROM a\nEXPOSE 80 81' },
    /db: postgres/,
  ],
])('finds how the application in %j starts', (files, expected) => {
  const { text, rows } = initialized(files);
  expect(text).toContain('defineWorkload');
  expect([...rows, text].join('\n')).toMatch(expected);
});

test("the database's address has the names and the scheme that the application uses", () => {
  const text = configOf({
    'requirements.txt': 'fastapi\nasyncpg',
    '.env': 'SHOP_DSN=postgresql+asyncpg://me:hunter2@prod/shop\nTEST_DSN=postgres://a',
    'app/config.py': 'host = os.environ["POSTGRES_SERVER"]',
  });
  expect(text).toContain("SHOP_DSN: 'postgresql+asyncpg://postgres@db/postgres'");
  expect(text).toContain("DATABASE_URL: 'postgresql://postgres@db/postgres'");
  expect(text).toContain("POSTGRES_SERVER: 'db'");
  expect(text).not.toMatch(/hunter2|TEST_DSN/);
  expect(configOf({ artisan: '', 'composer.json': '"ext-pdo_pgsql"' })).toContain(
    "DB_CONNECTION: 'pgsql'",
  );
});

test('an application without a database server learns that dsp explore needs one', () => {
  const need = /^database \| SQLite \| Gemfile \(sqlite3\); dsp explore needs/;
  const rowsWith = (Gemfile: string) => initialized({ 'bin/rails': '', Gemfile }).rows;
  expect(rowsWith('gem "sqlite3"')).toContainEqual(expect.stringMatching(need));
  expect(rowsWith('gem "sqlite3"\ngem "pg"').join()).not.toContain('SQLite');
});
