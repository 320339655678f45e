/**
 * Six real products, held to the promises of their documents in the first round of a sweep.
 * docs/internals/cases.md has their whole sweeps, and the cause of each bug that is listed here.
 */
import { cpSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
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
  /** A promise that the pinned version breaks in any step. */
  readonly buggyPromise?: string;
  /** The promise that `MORE=1` strengthens, and the steps that break it. */
  readonly more?: { readonly promise: string; readonly only: string };
}

const products: readonly Product[] = [
  { system: 'patroni', need: 'postgresql', program: 'patroni', buggySteps: /^pause:db:leader$/ },
  {
    system: 'rabbitmq',
    need: 'brokers',
    program: 'rabbitmq-server',
    buggySteps: /^disk-full:/,
    more: { promise: 'delivery', only: 'kill:all,kill:follower,partition:one' },
  },
  {
    system: 'zookeeper',
    need: 'java',
    program: 'zkServer.sh',
    // A power loss can leave an empty log file, and a full disk a torn record.
    buggySteps: /power-loss:|^(write-during-sync|fail-sync|storm|disk-full):/,
  },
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

const isInstalled = ({ need, program }: Product): boolean =>
  hasNetworks &&
  isAvailable(need, missingPrograms([program]).length > 0 ? `${program} is missing` : undefined);

for (const product of products) {
  const { system, buggySteps, buggyPromise, more } = product;

  describe.runIf(isInstalled(product))(system, { timeout: 40 * 60_000 }, () => {
    test('keeps its promises, except where it has a known bug', async () => {
      const verdict = await sweep(system, '--depth first --keep-going');
      const violations = verdict.checks
        .flatMap(({ findings }) => findings)
        .filter(({ kind }) => kind !== 'note');
      const unexplained = violations
        .filter(({ step = '' }) => !buggySteps?.test(step))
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
