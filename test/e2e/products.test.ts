/**
 * Real products, held to the promises of their documents in the first round of a sweep.
 * docs/internals/cases.md has their whole sweeps, and the cause of each known bug.
 */
import { cpSync, globSync, readFileSync, rmSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { promiseOutcome } from '../../src/core/findings/promise-results.ts';
import { products as catalogue } from '../../src/core/products/catalogue.ts';
import { promisesIn, promiseText } from '../../src/core/promises/registry.ts';
import { clusterFolder } from '../../src/store/clusters.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable, type Need } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';
import { knownBugs } from '../support/products/known-bugs.ts';
import { unexplained, type KnownBug, type LogsOf } from '../support/products/unexplained.ts';

interface Product {
  readonly system: string;
  /** Its title in the catalogue. */
  readonly title: string;
  readonly need: Need;
  readonly program: string;
  readonly bugs?: readonly KnownBug[];
  /** Replaces the first round. */
  readonly only?: string;
  /** The promise that `MORE=1` strengthens, and the steps that break it. */
  readonly more?: { readonly promise: string; readonly only: string };
}

const products: readonly Product[] = [
  { system: 'etcd', title: 'etcd', need: 'etcd', program: 'etcd', bugs: knownBugs.etcd },
  {
    system: 'nats',
    title: 'NATS',
    need: 'brokers',
    program: 'nats-server',
    more: { promise: 'durability', only: 'power-loss:all' },
  },
  {
    system: 'sentinel',
    title: 'Redis',
    need: 'redis',
    program: 'redis-server',
    bugs: knownBugs.sentinel,
    more: { promise: 'partitions', only: 'partition:leader-alone' },
  },
  {
    system: 'kafka',
    title: 'Kafka',
    need: 'brokers',
    program: 'kafka-server-start.sh',
    only: 'kill:leader,restart-in-turn:one',
  },
  {
    system: 'galera',
    title: 'Galera',
    need: 'mysql',
    program: 'mariadbd',
    only: 'kill:follower,partition:one,restart-in-turn:one',
  },
  {
    system: 'zookeeper',
    title: 'ZooKeeper',
    need: 'java',
    program: 'zkServer.sh',
    bugs: knownBugs.zookeeper,
  },
  {
    system: 'rabbitmq',
    title: 'RabbitMQ',
    need: 'brokers',
    program: 'rabbitmq-server',
    bugs: knownBugs.rabbitmq,
    more: { promise: 'delivery', only: 'kill:all,kill:follower,partition:one' },
  },
  {
    system: 'patroni',
    title: 'Patroni',
    need: 'postgresql',
    program: 'patroni',
    bugs: knownBugs.patroni,
  },
];

const project = freshFolder();
// Debian does not put zkServer.sh on PATH.
process.env['PATH'] += `${delimiter}/usr/share/zookeeper/bin`;

beforeAll(async () => {
  cpSync('test/fixtures/products', project, { recursive: true });
  for (const name of ['zookeeper', 'kafka', 'galera'])
    cpSync(`examples/${name}/${name}.sh`, join(project, `${name}.sh`));
  await installLocked('test/fixtures/products', project, builtPackage);
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

async function sweep(system: string, flags: string, env = {}): Promise<VerdictFile> {
  const common = `--config ${project}/dsp.config.ts --out ${project}/results --seed 1 --json`;
  const { stdout } = await dsp(`sweep --system ${system} ${common} ${flags}`, env);
  return JSON.parse(stdout) as VerdictFile;
}

const logsOfLatestRun: LogsOf = (cluster) => {
  const nodes = globSync(join(clusterFolder(join(project, 'results/latest'), cluster), 'nodes/*'));
  const outputOf = (node: string): string =>
    globSync(join(node, 'std{out,err}.log'))
      .map((log) => readFileSync(log, 'utf8'))
      .join('\n');
  return new Map(nodes.map((node) => [basename(node), outputOf(node)]));
};

/** The promises that drafts call tested, by the title of their product. */
const claimedAsTested = new Map(
  [...catalogue, ...catalogue.flatMap(({ variants = [] }) => variants)].map(
    ({ title, promises = [] }) => [
      title,
      promises
        .filter(({ isTested }) => isTested)
        .flatMap(({ promise }) => promisesIn(promise).map(promiseText)),
    ],
  ),
);

test('the catalogue calls a promise tested only if its product runs here', () => {
  const claiming = [...claimedAsTested].filter(([, promises]) => promises.length > 0);
  expect(new Set(claiming.map(([title]) => title))).toEqual(
    new Set(products.map(({ title }) => title)),
  );
});

const isInstalled = ({ need, program }: Product): boolean =>
  hasNetworks &&
  isAvailable(need, missingPrograms([program]).length > 0 ? `${program} is missing` : undefined);

for (const product of products) {
  const { system, title, bugs = [], only, more } = product;

  // A second attempt would take up to a quarter of an hour, and could not pass the run.
  describe.runIf(isInstalled(product))(system, { timeout: 40 * 60_000, retry: 0 }, () => {
    test('keeps its promises, except where it has a known bug', async () => {
      const verdict = await sweep(
        system,
        `${only ? `--only ${only}` : '--depth first'} --keep-going`,
      );
      const violations = verdict.checks
        .flatMap(({ findings }) => findings)
        .filter(({ kind }) => kind !== 'note');
      expect(unexplained(violations, bugs, logsOfLatestRun), verdict.summary).toEqual([]);
      expect(verdict.verdict, verdict.summary).toBe(violations.length > 0 ? 'invalid' : 'valid');
      const promised = verdict.promises!;
      expect(promised.map(({ text }) => text)).toEqual(
        expect.arrayContaining(claimedAsTested.get(title)!),
      );
      // A node that a known bug keeps down leaves this promise in doubt.
      const failover = promiseOutcome(promised.find(({ name }) => name === 'failover')!);
      expect(failover).toMatch(violations.length > 0 ? /^held|in doubt$/ : /^held/);
    });

    if (more === undefined) return;
    test(`fails if it promises more of ${more.promise}`, async () => {
      const verdict = await sweep(system, `--only ${more.only}`, { MORE: '1' });
      expect(verdict.promises, verdict.summary).toContainEqual(
        expect.objectContaining({ name: more.promise, status: 'broken' }),
      );
    });
  });
}
