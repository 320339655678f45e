/** docs/guides/drivers.md against real drivers and servers: what follows when one reply is lost. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { builtPackage } from '../support/built.ts';
import * as servers from '../support/driver-servers.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable, type Need } from '../support/needs.ts';

const [aboutMembers, aboutRetries] = readFileSync('docs/guides/drivers.md', 'utf8').split(
  '## How to turn retries off',
) as [string, string];

/** By driver, the first piece of code in the last column. */
const retriesOff = new Map(
  [...aboutRetries.matchAll(/^\| (`.+?) \|.*\|(.*)\|$/gm)].map(([, driver, how]) => [
    driver!.replaceAll('`', ''),
    /`(.+?)`/.exec(how!)?.[1] ?? '',
  ]),
);

/** `sent` and `applied` count the request, and `next` is the outcome of later ones. */
const twice = { outcome: 'ok', sent: 2, applied: 2 };
const once = { outcome: 'error', sent: 1, applied: 1 };
const reconnects = { ...once, next: 'ok' };
const staysClosed = { ...once, next: 'error' };

interface Driver {
  /** A name in `test/fixtures/drivers/clients.js`. */
  readonly client: string;
  /** How it finds the members, in pieces that the page has. */
  readonly address: readonly string[];
  /** Absent if the page has no settings for it. */
  readonly byDefault?: object;
  readonly asDocumented: object;
}

const driver = (
  client: string,
  address: readonly string[],
  asDocumented: object,
  byDefault?: object,
): Driver => ({ client, address, asDocumented, ...(byDefault && { byDefault }) });

const plain = ['host', 'port'];
const mapped = (option: string): string[] => [
  `${option}: (address) => nodes[address.split(':')[0]]`,
];
const byLookup = ['lookup: memberLookup(nodes)'];
const bySocket =
  'socketFactory: ({ host, port, onConnect }) => net.connect(nodes[host] ?? { host, port }, onConnect)';
const oneServer = ['servers: `${host}:${port}`', 'ignoreClusterUpdates: true'];

const cases: readonly [string, Need, servers.Start, ...Driver[]][] = [
  ['postgres', 'postgresql', servers.postgresql, driver('pg', plain, staysClosed)],
  ['mariadbd', 'mysql', servers.mariadb, driver('mysql2', plain, staysClosed)],
  [
    'mongod',
    'mongodb',
    servers.mongodb,
    // The server recognizes the second write.
    driver('mongodb', byLookup, once, { ...twice, applied: 1 }),
    driver(
      'mongodb, reading',
      ['directConnection: true'],
      { outcome: 'error', sent: 1 },
      { outcome: 'ok', sent: 2 },
    ),
  ],
  [
    'redis-server',
    'redis',
    servers.redis,
    driver('redis', [], staysClosed, reconnects),
    driver('ioredis', plain, staysClosed, twice),
  ],
  [
    'redis-server',
    'redis',
    servers.redisCluster,
    driver('redis Cluster', mapped('nodeAddressMap'), staysClosed, reconnects),
    // It retries at a random member, and sends a third time if that one replies MOVED.
    driver('ioredis Cluster', mapped('natMap'), once, { ...twice, sent: expect.toBeOneOf([2, 3]) }),
  ],
  [
    'redis-server',
    'redis',
    servers.redisSentinel,
    driver('redis Sentinel', mapped('nodeAddressMap'), once, twice),
    driver('ioredis Sentinel', mapped('natMap'), staysClosed, twice),
  ],
  ['etcd', 'etcd', servers.etcd, driver('etcd3', ['hosts: `http://${host}:${port}`'], once, twice)],
  ['kafka-server-start.sh', 'brokers', servers.kafka, driver('kafkajs', [bySocket], once, twice)],
  [
    'nats-server',
    'brokers',
    servers.nats,
    driver('@nats-io/transport-node', oneServer, staysClosed, reconnects),
  ],
  [
    'rabbitmq-server',
    'brokers',
    servers.rabbitmq,
    driver('amqplib', ['hostname: host', 'port'], staysClosed),
  ],
];

const rowOf = ({ client }: Driver): string => client.split(',')[0]!;

test('every driver of the page is tested as the page has it, or named as an exception', () => {
  const all = cases.flatMap(([, , , ...drivers]) => drivers);
  const untested = [...retriesOff.keys()].filter((row) => !all.map(rowOf).includes(row));
  expect(untested).toEqual(['@confluentinc/kafka-javascript', 'cassandra-driver']);
  for (const piece of all.flatMap(({ address }) => address)) expect(aboutMembers).toContain(piece);
});

let project: string;
beforeAll(async () => {
  const folder = temporaryFolder();
  project = folder.path;
  cpSync('test/fixtures/drivers', project, { recursive: true });
  cpSync('src/network/links/member-lookup.ts', join(project, 'member-lookup.ts'));
  await installLocked('test/fixtures/drivers', project, builtPackage);
  return () => folder[Symbol.dispose]();
});

for (const [program, need, start, ...drivers] of cases) {
  const whyNot = installedPaths(program).length > 0 ? undefined : `${program} is missing`;
  describe.skipIf(!isAvailable(need, whyNot)).concurrent(program, () => {
    let members: servers.Members;
    beforeAll(async () => {
      const server = await servers.startServer(start);
      members = server.members;
      return () => server[Symbol.asyncDispose]();
    });

    async function afterLostReply({ client, address }: Driver, off: string): Promise<unknown> {
      const given = JSON.stringify({ client, members, settings: [...address, off].join() });
      const options = { cwd: project, timeout: 200_000, killSignal: 'SIGKILL' } as const;
      return JSON.parse((await execa(process.execPath, ['main.js', given], options)).stdout);
    }

    for (const each of drivers) {
      const { client, asDocumented, byDefault } = each;
      test(`${client}, set up as the page says, sends a request once and fails it`, async () => {
        expect(await afterLostReply(each, retriesOff.get(rowOf(each))!)).toMatchObject(
          asDocumented,
        );
      });
      if (byDefault !== undefined)
        test(`${client} retries or reconnects by default`, async () => {
          expect(await afterLostReply(each, '')).toMatchObject(byDefault);
        });
    }
  });
}
