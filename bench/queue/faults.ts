/**
 * Makes a campaign on one machine, and again over three workers while workers, their network, the
 * server and the coordinator fail. Exits with 1 unless the results are the same.
 *
 * `npm run bench:queue-faults -- [RUNS]`
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { resultsIn, rowsIn, until } from '../../test/support/queue.ts';
import { dsp, enterHub, startMachine } from './machines.ts';

await using server = await enterHub();
using scratch = temporaryFolder();
await using machines = new AsyncDisposableStack();

const runs = Number(process.argv[2] ?? 2000);
const campaign =
  `campaign --runtime sim --nemesis partition --nemesis kill --seed 1 --seeds ${runs / 2} ` +
  '--bug leader-and-followers/stale-leader-reads --time-limit 2 --rate 10 ' +
  '--fault-seconds 0.5-1 --calm-seconds 0.2-0.5';
const here = join(scratch.path, 'alone');
const there = join(scratch.path, 'queue');
const queue = `--queue ${server.url} --out ${there} --quiet`;
const machine = async () => machines.use(await startMachine(server.url));

const [first, second, third] = await Promise.all([machine(), machine(), machine()]);
let coordinator = dsp(`${campaign} ${queue}`);

async function at(share: number, what: string): Promise<void> {
  await until(() => rowsIn(there) >= share * runs, coordinator);
  console.log(`${rowsIn(there)} rows: ${what}`);
}

await at(0.15, 'kill -9 of the first worker');
first.kill();
await at(0.3, 'kill -9 of the server, which restarts from its file');
await server.kill();
await sleep(3000);
await server.start('kept');
await at(0.5, 'kill -9 of the coordinator, then --resume');
coordinator.kill('SIGKILL');
await coordinator;
coordinator = dsp(`campaign --resume latest ${queue}`);
await at(0.65, 'kill -9 of the second worker');
second.kill();
await at(0.8, 'the last worker loses its network for 45 s');
await third.network('down');
await sleep(45_000);
await third.network('up');

const queued = await coordinator;
console.log(`queue:       exit ${queued.exitCode}, ${queued.stdout.split('\n')[0]}`);
const alone = await dsp(`${campaign} --out ${here} --quiet`);
console.log(`one machine: exit ${alone.exitCode}, ${alone.stdout.split('\n')[0]}`);

assert.equal(queued.exitCode, alone.exitCode, queued.stderr);
assert.equal(rowsIn(there), runs);
assert.deepEqual(resultsIn(there), resultsIn(here));
const redis = new Redis(server.url);
assert.deepEqual(await redis.keys('*').finally(() => redis.disconnect()), []);
console.log('same rows, summary, JUnit and kept histories; no key is left on the server');
