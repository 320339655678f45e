/** Campaigns over a real Redis, with real workers, and shards that are merged. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { Queue, Worker } from 'bullmq';
import { execa } from 'execa';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { readRows } from '../../src/campaign/row-file.ts';
import { currentOffers, offerKey, queueOptions } from '../../src/campaign/queue/offers.ts';
import { builtPackage } from '../support/built.ts';
import { dsp, freshFolder, launcher } from '../support/dsp.ts';
import { campaignIn, hasRedis, resultsIn, rowsIn, startRedis, until } from '../support/queue.ts';

const folder = freshFolder();
const at = (name: string): string => join(folder, name);
afterAll(() => fs.rmSync(folder, { recursive: true }));

const short =
  'campaign --runtime sim --nemesis partition --time-limit 2 --rate 10 ' +
  '--fault-seconds 0.5-1 --calm-seconds 0.2-0.5 --seed 1';
const buggy = `${short} --bug leader-and-followers/stale-leader-reads --seeds 30`;
const mixed = `${buggy} --nemesis kill`;

let expected: Record<string, string>;
beforeAll(async () => {
  const { stdout } = await dsp(`${mixed} --out ${at('alone')}`);
  if (!/^invalid: 60 runs: \d+ valid, \d+ invalid/.test(stdout)) throw new Error(stdout);
  expected = resultsIn(at('alone'));
});

/** A dsp that ends with its test. */
function start(args: string, cwd = folder, env: Record<string, string> = {}) {
  const child = execa(process.execPath, [launcher, ...args.split(' ')], {
    cwd,
    reject: false,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1', TMPDIR: folder, ...env },
    forceKillAfterDelay: false,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
  return Object.assign(child, { says: (words: RegExp) => until(() => words.test(log), child) });
}

function clientOf(url: string): Redis {
  const redis = new Redis(url, { maxRetriesPerRequest: null }).on('error', () => {});
  onTestFinished(() => redis.disconnect());
  return redis;
}

async function offerOf(redis: Redis, coordinator: ReturnType<typeof start>): Promise<string> {
  await until(async () => (await redis.keys('dsp:*:wait')).length > 0, coordinator);
  return (await currentOffers(redis))[0]!;
}

describe.runIf(hasRedis)('a campaign over a queue', () => {
  test('has the results of one machine, whatever is killed, and leaves nothing behind', async () => {
    await using server = await startRedis(['--requirepass', 'se/cret']);
    const url = server.url.replace('//', '//:se%2Fcret@');
    const out = at('queued');
    const queue = `--queue ${url} --lost-seconds 5 --out ${out}`;
    const env = { DSP_QUEUE: server.url, DSP_QUEUE_PASSWORD: 'se/cret' };
    const first = start(`${mixed} ${queue}`);
    const doomed = start('worker --workers 1', folder, env);
    await until(() => rowsIn(out) >= 1, first);
    first.kill('SIGKILL');
    const second = start(`campaign --resume latest ${queue}`);
    await doomed.says(/joined[^]*joined/);
    const before = rowsIn(out);
    await until(() => rowsIn(out) > before, second);
    doomed.kill('SIGKILL');
    await server.kill();
    await server.start('kept');
    const worker = start('worker --workers 2', folder, env);
    expect(await second).toMatchObject({ exitCode: 1 });
    expect(resultsIn(out)).toEqual(expected);
    const kept = join(
      campaignIn(out),
      [...readRows(campaignIn(out))].find((row) => row.folder)!.folder!,
    );
    expect(fs.readFileSync(join(kept, 'report.html'), 'utf8')).toContain(`dsp check ${kept}`);
    await worker.says(/left the campaign/);
    worker.kill('SIGTERM');
    expect(await worker).toMatchObject({ exitCode: 143 });
    expect(await clientOf(url).keys('*')).toEqual([]);
    expect(fs.globSync(at('*/*.folder-*'))).toEqual([]);
    const said = (await Promise.all([second, worker])).map((each) => each.stdout + each.stderr);
    const written = fs.globSync(`${out}/**/*.*`).map((path) => fs.readFileSync(path, 'utf8'));
    expect([...said, ...written].join()).not.toMatch(/se(\/|%2F)cret/);
  });

  test('survives a server that loses one batch, then all, beside another campaign', async () => {
    await using server = await startRedis();
    const redis = clientOf(server.url);
    const one = start(`${short} --seeds 4 --shard 2/2 --queue ${server.url} --out one`);
    await new Queue(await offerOf(redis, one), queueOptions(redis))
      .on('error', () => {})
      .remove('b1');
    await one.says(/has lost data/);
    await offerOf(redis, one);
    await server.kill();
    await server.start('lost');
    const other = start(`${buggy} --stop-at-first --keep none --queue ${server.url} --out other`);
    await until(async () => (await currentOffers(redis)).length === 2, other);
    const worker = await start(`worker --queue ${server.url} --workers 1 --idle-seconds 1`);
    expect(worker).toMatchObject({ exitCode: 0 });
    expect((await one).stdout).toMatch(/^valid: 2 runs/);
    expect((await other).stdout).toMatch(/^invalid: \d+ of 30 runs/);
    expect(await redis.keys('*')).toEqual([]);
  });

  test('records a run on which every worker is lost as an error', async () => {
    await using server = await startRedis();
    const redis = clientOf(server.url);
    const campaign = start(`${short} --seeds 1 --queue ${server.url} --lost-seconds 1 --out lost`);
    const silent = new Worker(await offerOf(redis, campaign), () => new Promise(() => {}), {
      ...queueOptions(redis),
      concurrency: 10,
      lockDuration: 200,
      skipLockRenewal: true,
      skipStalledCheck: true,
    }).on('error', () => {});
    const { exitCode, stdout } = await campaign;
    await silent.close(true);
    expect(stdout).toContain('crashed: two workers were lost while running it');
    expect(exitCode).toBe(70);
  });

  test('refuses a worker with other files, and takes one with a copy of the project', async () => {
    await using server = await startRedis();
    for (const name of ['here', 'same', 'changed']) project(name, name === 'changed' ? 2 : 1);
    const queue = `--queue ${server.url}`;
    const campaign = start(
      `campaign --runtime sim --nodes 1 --time-limit 1 --seeds 1 ${queue}`,
      at('here'),
    );
    await offerOf(clientOf(server.url), campaign);
    const refusal = /worker \S+ is refused: its limit.mjs differs from the campaign's/;
    const refused = await start(`worker ${queue} --idle-seconds 1`, at('changed'));
    expect(refused).toMatchObject({ exitCode: 64, stderr: expect.stringMatching(refusal) });
    await campaign.says(refusal);
    void start(`worker ${queue} --config same/dsp.config.mts`);
    expect((await campaign).stdout).toMatch(/^valid: 1 run/);
    expect(resultsIn(at('here/results'))['rows.jsonl']).not.toContain('--config');
  });

  test('does not start a program that only the queue names; keys of a killed one expire', async () => {
    await using server = await startRedis();
    const redis = clientOf(server.url);
    const campaign = start(`campaign --toxiproxy ${at('program')} --queue ${server.url}`);
    const id = await offerOf(redis, campaign);
    const worker = start(`worker --queue ${server.url}`);
    await campaign.says(/is refused: the recorded plan starts the program/);
    campaign.kill('SIGKILL');
    await campaign;
    expect(await redis.ttl(offerKey(id, 'offer'))).toBeGreaterThan(0);
    await redis.expire(offerKey(id, 'offer'), 0);
    await until(async () => (await redis.dbsize()) === 0, worker);
  });

  test('gives up without workers, and can be interrupted while the server is away', async () => {
    await using server = await startRedis();
    const queue = `--queue ${server.url} --out idle`;
    expect(await start(`${short} ${queue} --idle-seconds 1`)).toMatchObject({
      exitCode: 69,
      stdout: expect.stringMatching(/^unknown: 0 of 100 runs[^]*--resume \S+ --queue redis/),
      stderr: expect.stringContaining('dsp: no worker has taken a run for 1 s'),
    });
    const both = [start(`campaign --resume latest ${queue}`), start(`worker ${queue} --workers 1`)];
    await both[1]!.says(/joined/);
    await server.kill();
    for (const each of both) await each.says(/lost the connection/).then(() => each.kill('SIGINT'));
    expect(await Promise.all(both)).toMatchObject([{ exitCode: 130 }, { exitCode: 130 }]);
  });
});

/** A user's project whose server imports a file with this number. */
function project(name: string, limit: number): void {
  const read = (path: string): string =>
    fs.readFileSync(new URL(`../fixtures/${path}`, import.meta.url), 'utf8');
  const files = {
    'dsp.config.mts': read('configs/file-store.config.ts')
      .replace('dsp-harness', join(builtPackage, 'dist/src/index.js'))
      .replace('../programs/', './'),
    'file-store.mjs': `import './limit.mjs';\n${read('programs/file-store.mjs')}`,
    'limit.mjs': `export const limit = ${limit};`,
  };
  fs.mkdirSync(at(name));
  for (const [file, text] of Object.entries(files)) fs.writeFileSync(at(`${name}/${file}`), text);
}

test('merged shards have the results of one machine, and a missing shard is noticed', async () => {
  await Promise.all(
    [1, 2].map((i) => start(`${mixed} --shard ${i}/2 --workers 1 --out shards/${i}`)),
  );
  const [all, half] = await Promise.all([
    start(`campaign --merge shards shards/1 --out ${at('merged')}`),
    start('campaign --merge shards/1 --fail-on error --out half'),
  ]);
  expect(all).toMatchObject({ exitCode: 1 });
  expect(resultsIn(at('merged'))).toEqual(expected);
  expect(fs.readFileSync(at('merged/index.html'), 'utf8')).toContain('60 runs');
  expect(half).toMatchObject({ exitCode: 2, stdout: expect.stringContaining('30 of 60 runs') });
});
