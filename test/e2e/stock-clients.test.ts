/** Stock clients against real servers. The scoreboard has etcd, and the examples ZooKeeper. */
import { cpSync, globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable, type Need } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true, force: true }));

const composed = 'bench/verdicts/programs/stock';
const roles = 'test/fixtures/stock-clients';
const password = 'tiger-lily-42';
const calm = '--nemesis none --time-limit 4';
const partitioned = '--nemesis partition --time-limit 12 --calm-seconds 5-5 --fault-seconds 3-3';

const has = (need: Need, program: string): boolean =>
  hasNetworks &&
  isAvailable(need, missingPrograms([program]).length > 0 ? `${program} is missing` : undefined);

async function run(folder: string, flags: string, env: Record<string, string> = {}) {
  const command = `test --config ${folder}/dsp.config.ts --seed 1 --rate 30 --out ${out} ${flags}`;
  const { exitCode, stdout, stderr } = await dsp(command, env);
  return { exitCode, output: `${stdout}\n${stderr}` };
}

/** A copy of `folder` with the packages of an example. */
async function withDriver(folder: string, example: string): Promise<string> {
  const copy = join(out, `${example}-project`);
  cpSync(folder, copy, { recursive: true });
  await installLocked(`examples/${example}`, copy, builtPackage);
  return copy;
}

const valid = { exitCode: 0, output: expect.stringMatching(/^valid/) };
const refused = (reason: string) => ({ exitCode: 69, output: expect.stringContaining(reason) });

describe.runIf(has('redis', 'redis-server'))('Redis', () => {
  const sentinel = { FILE: 'sentinel.yaml', CLIENT: 'redis' };

  test('the primary is found through Sentinels, and no result has the password', async () => {
    const env = { ...sentinel, PASSWORD: password, QUORUM: '4' };
    expect(await run(composed, `${calm} --workload register`, env)).toEqual(valid);
    const files = globSync(`${out}/**/*.{json,jsonl,log,html}`);
    expect(files).not.toEqual([]);
    expect(files.filter((file) => readFileSync(file).includes(password))).toEqual([]);
  });

  test('a missing password is an error of the configuration', async () => {
    expect(await run(composed, calm, sentinel)).toEqual(
      refused("refused the stock client's login"),
    );
  });

  test('keys reach their shards', async () => {
    const env = { FILE: 'redis-cluster.yaml', CLIENT: 'redis-cluster' };
    expect(await run(composed, partitioned, env)).toEqual(valid);
  });

  test('two primaries are refused', async () => {
    const flags = `${calm} --system two-redis --ready-timeout-ms 5000`;
    expect(await run(roles, flags)).toEqual(refused('a, b are separate primaries'));
  });
});

describe.runIf(has('postgresql', 'initdb'))('PostgreSQL', () => {
  test.each(['append', 'bank'])('clients of standbys run %s at the primary', async (workload) => {
    expect(await run(roles, `${calm} --system standbys --workload ${workload}`)).toEqual(valid);
  });

  test('two primaries are refused', async () => {
    const flags = `${calm} --system two-postgres --ready-timeout-ms 8000`;
    expect(await run(roles, flags)).toEqual(refused('a write at a does not reach b'));
  });
});

test.runIf(has('mysql', 'mariadbd'))('MySQL runs serializable transactions', async () => {
  const flags = `${calm} --system one-mysql --workload append --option consistency=serializable`;
  expect(await run(roles, flags)).toEqual(valid);
});

test.runIf(has('brokers', 'nats-server'))('NATS keeps its log in a partition', async () => {
  const folder = await withDriver(composed, 'nats');
  expect(await run(folder, partitioned, { FILE: 'nats.yaml', CLIENT: 'nats' })).toEqual(valid);
});

test.runIf(has('brokers', 'kafka-storage.sh'))('Kafka keeps its log in a partition', async () => {
  const folder = await withDriver('examples/kafka', 'kafka');
  expect(await run(folder, `${partitioned} --workload log`)).toEqual(valid);
});
