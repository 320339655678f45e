/**
 * Six real products, held to the promises of their documents in the first round of a sweep.
 * docs/internals/cases.md has their whole sweeps, and the cause of each bug that is listed here.
 */
import { cpSync, globSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { clusterFolder } from '../../src/store/clusters.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable, type Need } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';

interface Product {
  readonly system: string;
  readonly need: Need;
  readonly program: string;
  /** The steps that can show a real bug of the pinned version, depending on timing. */
  readonly buggySteps?: RegExp;
  /** What a node logs when a real bug has damaged its cluster, after which any step may fail. */
  readonly damageLog?: RegExp;
  /** A promise that the pinned version breaks in any step. */
  readonly buggyPromise?: string;
  /** The promise that `MORE=1` strengthens, and the steps that break it. */
  readonly more?: { readonly promise: string; readonly only: string };
}

const products: readonly Product[] = [
  { system: 'etcd', need: 'etcd', program: 'etcd', buggyPromise: 'watches' },
  {
    system: 'nats',
    need: 'brokers',
    program: 'nats-server',
    more: { promise: 'durability', only: 'power-loss:all' },
  },
  {
    system: 'sentinel',
    need: 'redis',
    program: 'redis-server',
    buggySteps: /^disk-full:/,
    more: { promise: 'durability', only: 'partition:leader-alone' },
  },
  {
    system: 'zookeeper',
    need: 'java',
    program: 'zkServer.sh',
    // A power loss can take snapshots that were never synced, and a full disk can tear a record.
    buggySteps: /power-loss:|^(write-during-sync|fail-sync|storm|disk-full):/,
    // Any crash can leave a new log file empty.
    damageLog: /FileHeader\.deserialize.*\n.*FileTxnIterator/,
  },
  {
    system: 'rabbitmq',
    need: 'brokers',
    program: 'rabbitmq-server',
    buggySteps: /^disk-full:/,
    more: { promise: 'delivery', only: 'kill:all,kill:follower,partition:one' },
  },
  {
    system: 'patroni',
    need: 'postgresql',
    program: 'patroni',
    buggySteps: /^pause:db:leader$/,
    // The woken primary has taken over from its successor, without that one's commits.
    damageLog: /highest timeline \d+ of the primary is behind recovery timeline/,
  },
];

const project = freshFolder();
// Debian does not put zkServer.sh on PATH.
process.env['PATH'] += `${delimiter}/usr/share/zookeeper/bin`;

beforeAll(async () => {
  cpSync('test/fixtures/products', project, { recursive: true });
  cpSync('examples/zookeeper/zookeeper.sh', join(project, 'zookeeper.sh'));
  await installLocked('test/fixtures/products', project, builtPackage);
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

async function sweep(system: string, flags: string, env = {}): Promise<VerdictFile> {
  const common = `--config ${project}/dsp.config.ts --out ${project}/results --seed 1 --json`;
  const { stdout } = await dsp(`sweep --system ${system} ${common} ${flags}`, env);
  return JSON.parse(stdout) as VerdictFile;
}

/** Whether a node of the finding's cluster, in the latest run, has logged this. */
function hasLogged({ cluster = 1 }: Finding, line: RegExp): boolean {
  const folder = clusterFolder(join(project, 'results/latest'), cluster);
  const logs = globSync(join(folder, 'nodes/*/stderr.log'));
  return logs.some((log) => line.test(readFileSync(log, 'utf8')));
}

const isInstalled = ({ need, program }: Product): boolean =>
  hasNetworks &&
  isAvailable(need, missingPrograms([program]).length > 0 ? `${program} is missing` : undefined);

for (const product of products) {
  const { system, buggySteps, damageLog, buggyPromise, more } = product;

  // A second attempt would take up to a quarter of an hour, and could not pass the run.
  describe.runIf(isInstalled(product))(system, { timeout: 40 * 60_000, retry: 0 }, () => {
    test('keeps its promises, except where it has a known bug', async () => {
      const verdict = await sweep(system, '--depth first --keep-going');
      const violations = verdict.checks
        .flatMap(({ findings }) => findings)
        .filter(({ kind }) => kind !== 'note');
      const unexplained = violations
        .filter(({ step = '' }) => !buggySteps?.test(step))
        .filter((finding) => damageLog === undefined || !hasLogged(finding, damageLog))
        .filter(({ promise = '' }) => promise !== buggyPromise);
      expect(unexplained, verdict.summary).toEqual([]);
      expect(verdict.verdict, verdict.summary).toBe(violations.length > 0 ? 'invalid' : 'valid');
      const failover = verdict.promises!.find(({ name }) => name === 'failover');
      expect(failover).toMatchObject({ status: 'held' });
    });

    if (more === undefined) return;
    test(`fails if it promises more ${more.promise}`, async () => {
      const verdict = await sweep(system, `--only ${more.only}`, { MORE: '1' });
      expect(verdict.promises, verdict.summary).toContainEqual(
        expect.objectContaining({ name: more.promise, status: 'broken' }),
      );
    });
  });
}
