import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Variables } from '../core/host/confinement.ts';
import { databaseAddresses } from './database-addresses.ts';
import { formatOutside } from '../core/model/outside.ts';

function found(setting: string, others?: Variables): string {
  const [name, value] = setting.split(/=(.*)/s);
  return databaseAddresses(name!, value!, others)
    .map(({ address }) => formatOutside(address))
    .join(' ');
}

test.each([
  ['X=postgres://localhost/shop', 'localhost:5432'],
  ['X=postgresql+asyncpg://u:p@ss/w#d@Prod.test:6432/shop?ssl=1', 'prod.test:6432'],
  ['X=postgres://db/shop?user=me@corp', 'db:5432'],
  ['X=postgres://u@/shop?host=/tmp/pg&port=5433', '/tmp/pg'],
  ['X=postgres://%2Ftmp%2Fpg/shop', '/tmp/pg'],
  ['X=postgres:///shop', '/var/run/postgresql'],
  ['X=postgres://[::1]:5433/shop', '[::1]:5433'],
  ['X=mongodb://u:p@a:1,b/shop', 'a:1 b:27017'],
  ['X=nats://a:1,nats://u:p@b', 'a:1 b:4222'],
  ['X=redis://:secret@localhost/0', 'localhost:6379'],
  ['X=redis+socket:///tmp/r.sock?db=1', '/tmp/r.sock'],
  ['X=amqps://mq.test', 'mq.test:5671'],
  ['JAVA_OPTS=-Xmx1g -Durl=jdbc:mysql://h/shop -Da=b', 'h:3306'],
  ['X=jdbc:sqlserver://h:1434;databaseName=shop', 'h:1434'],
  ['X=host=h port=5433 dbname=shop', 'h:5433'],
  ['X=mysql:host=h;dbname=shop', 'h:3306'],
  ['ConnectionStrings__Shop=Server=tcp:h,1433;Database=shop', 'h:1433'],
  ['X=root:p@tcp(127.0.0.1:3307)/shop', '127.0.0.1:3307'],
  ['PGHOST=/run/postgresql', '/run/postgresql'],
  ['PGHOSTADDR=127.0.0.1', '127.0.0.1:5432'],
  ['REDIS_URL=localhost:6380', 'localhost:6380'],
  ['KAFKA_BOOTSTRAP_SERVERS=a:1, b:2', 'a:1 b:2'],
  ['ELASTICSEARCH_URL=http://localhost:9201', 'localhost:9201'],
  ['database__connection__host=h', 'h:0'],
])('%s points to %s', (setting, expected) => {
  expect(found(setting)).toBe(expected);
});

test.each([
  'APP_URL=http://localhost:3000',
  'HOST=localhost',
  'DB_HOST=',
  'DB_NAME=shop',
  'DATABASE_URL=sqlite:///data/app.db',
  'DATABASE_URL=file:./dev.db',
  'DATABASE_URL=app.db',
  'DATABASE_URL=/data/app.db',
  'CELERY_BROKER_URL=memory://',
  'MESSAGE_BROKER=kafka',
  'RABBITMQ_VHOST=/',
  'REDIS_NODES=3',
  'ETCD_LISTEN_CLIENT_URLS=http://localhost:2379',
  'DBUS_SESSION_BUS_ADDRESS=unix:path=/run/user/1/bus',
])('%s points to no database', (setting) => {
  expect(found(setting)).toBe('');
});

test('other variables supply a missing port or host', () => {
  expect(found('DB_HOST=h', { DB_PORT: '5433' })).toBe('h:5433');
  expect(found('X=postgres:///shop', { PGHOST: 'db' })).toBe('db:5432');
});

test('any mix of separators gives well-formed addresses', async () => {
  const part = fc.constantFrom('postgres://', 'host=', 'tcp(', '%2F', ...'@:/?,;[]) a1'.split(''));
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 20 }), (parts) => {
      for (const { address } of databaseAddresses('DB_HOST', parts.join('')))
        expect(formatOutside(address)).toMatch(/^\/|^[^@\s]+:\d+$/);
    }),
    { numRuns: 1000 },
  );
});
