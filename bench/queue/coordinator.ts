/**
 * How many rows one coordinator takes, and in how much memory. The real `dsp campaign --queue` runs
 * with a small heap, against workers that only wait, and answer with copies of a run. Linux only.
 *
 * `npm run bench:queue-coordinator -- [ROWS] [WORKERS] [folders]`
 */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { readRows } from '../../src/campaign/row-file.ts';
import { packFolder } from '../../src/campaign/queue/archive.ts';
import type { JobResult, Batch, FinishedRun } from '../../src/campaign/queue/messages.ts';
import { currentOffers, workerOptions } from '../../src/campaign/queue/offers.ts';
import { upload } from '../../src/campaign/queue/transfer.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { campaignIn, startRedis, until } from '../../test/support/queue.ts';
import { dsp } from './machines.ts';

const rows = Number(process.argv[2] ?? 100_000);
const concurrency = Number(process.argv[3] ?? 1000);
const hasFolders = process.argv[4] === 'folders';
/** A simulated run of the default length, which decides the size of batches. */
const wallSeconds = 0.35;
const heapMegabytes = 96;

await using server = await startRedis();
using out = temporaryFolder();
const redis = new Redis(server.url, { maxRetriesPerRequest: null });
const campaign = `campaign --runtime sim --nemesis partition --seed 1 --out ${out.path} -q`;
await dsp(`${campaign} --seeds 1 --keep all`);
const [sample] = readRows(campaignIn(out.path));
const archive = await packFolder(join(campaignIn(out.path), sample!.folder!));

async function madeRun(id: string, run: number): Promise<FinishedRun> {
  const row = { ...sample!, seed: String(run + 1), wallSeconds, folder: `runs/copies/${run}` };
  return hasFolders ? { row, archive: await upload(redis, id, archive) } : { row };
}

async function measure(name: string, args: string): Promise<Awaited<ReturnType<typeof dsp>>> {
  const limits = `--max-old-space-size=${heapMegabytes} --max-semi-space-size=8`;
  const child = dsp(`${args} --queue ${server.url}`, ['env', `NODE_OPTIONS=${limits}`]);
  let cpuSeconds = 0;
  let megabytes = 0;
  const timer = setInterval(() => {
    if (!existsSync(`/proc/${child.pid}`)) return;
    const read = (file: string): string => readFileSync(`/proc/${child.pid}/${file}`, 'utf8');
    const [user, system] = read('stat').split(' ').slice(13, 15);
    cpuSeconds = (Number(user) + Number(system)) / 100;
    megabytes = Number(/VmHWM:\s*(\d+)/.exec(read('status'))?.[1]) / 1024 || megabytes;
  }, 100);
  const result = await child.finally(() => clearInterval(timer));
  assert.equal(result.exitCode, 0, result.stderr);
  console.log(
    `${name}: ${rows} rows in ${(result.durationMs / 1000).toFixed(1)} s, ` +
      `${(rows / cpuSeconds).toFixed(1)} per CPU second, at most ${Math.round(megabytes)} MB`,
  );
  return result;
}

const coordinator = measure('coordinator', `${campaign} --seeds ${rows}`);
await until(async () => (await currentOffers(redis)).length > 0, coordinator);
const id = (await currentOffers(redis))[0]!;
const workers = new Worker<Batch, JobResult>(
  id,
  async ({ data }) => {
    await sleep(data.length * wallSeconds * 1000);
    return { worker: 'copy', made: await Promise.all(data.map((run) => madeRun(id, run))) };
  },
  { ...workerOptions(redis, 30), concurrency },
);
await coordinator;
await workers.close(true);
const info = await redis.info();
const figure = (name: string): number => Number(new RegExp(`^${name}:(.*)`, 'm').exec(info)![1]);
console.log(
  `server: ${Math.round(rows / (figure('used_cpu_sys') + figure('used_cpu_user')))} rows per CPU second, ` +
    `at most ${(figure('used_memory_peak') / 2 ** 20).toFixed(1)} MB; a folder has ${Math.round(archive.length / 1024)} kB`,
);
await measure('--resume', `campaign --resume latest --out ${out.path} -q`);
redis.disconnect();
