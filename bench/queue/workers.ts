/**
 * The same campaign without a queue, and over 1, 2 and 4 workers in network namespaces. Prints the
 * table of docs/internals/benchmarks.md. Needs an idle machine.
 *
 * `npm run bench:queue-workers -- [RUNS]`
 */
import assert from 'node:assert/strict';
import { availableParallelism, loadavg } from 'node:os';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { dsp, enterHub, startMachine } from './machines.ts';

await using server = await enterHub();
using out = temporaryFolder();
const runs = Number(process.argv[2] ?? 200);
const cores = availableParallelism();
let baseSeconds: number | undefined;

async function measure(name: string, workers: number, flags: string): Promise<void> {
  const campaign = `campaign --runtime sim --nemesis partition --seed 1 --seeds ${runs}`;
  const { exitCode, stdout, stderr, durationMs } = await dsp(
    `${campaign} --out ${out.path} ${flags}`,
  );
  assert.ok(exitCode === 0 || exitCode === 2, stdout + stderr);
  const seconds = durationMs / 1000;
  const speedUp = (baseSeconds ??= seconds) / seconds;
  const figures = [runs / seconds, speedUp, speedUp / Math.min(workers, cores)];
  console.log(`| ${name} | ${figures.map((each) => each.toFixed(2)).join(' | ')} |`);
}

console.log(`${runs} runs, ${cores} cores, load ${loadavg()[0]!.toFixed(1)} before the start\n`);
console.log('| workers | runs a second | speed-up | per core in use |\n|---|---|---|---|');
for (const workers of [1, 2])
  await measure(`${workers}, without a queue`, workers, `--workers ${workers}`);
for (const workers of [1, 2, 4]) {
  await using machines = new AsyncDisposableStack();
  for (let started = 0; started < workers; started++) machines.use(await startMachine(server.url));
  await measure(String(workers), workers, `--queue ${server.url}`);
}
