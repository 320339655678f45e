/**
 * Restarts a store on Badger on the host's file system and on a served disk, in turns, and prints
 * the ratio of the medians. Badger maps sparse files of 2 GB, and truncates them when it recovers.
 * Needs Go, and root or user namespaces: `node bench/disk-restart.ts [ROUNDS]`.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { startDiskProcess } from '../src/runtimes/disks/served/disk-process.ts';

const rounds = Number(process.argv[2] ?? 15);

using cleanUp = new DisposableStack();
const scratch = mkdtempSync(join(tmpdir(), 'dsp-disk-restart-'));
cleanUp.defer(() => rmSync(scratch, { recursive: true, force: true }));
const program = join(scratch, 'store');
await execa('go', ['build', '-o', program], { cwd: join(import.meta.dirname, 'badger') });

const folders = { host: join(scratch, 'host'), served: join(scratch, 'served') };
for (const folder of Object.values(folders)) mkdirSync(folder);
const { disk, pid, prefix } = startDiskProcess(folders.served, '1');
cleanUp.defer(() => void process.kill(-pid, 'SIGKILL'));
// A mounted disk outlives this process, and no reaper watches a benchmark.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => {
    cleanUp.dispose();
    process.exit(1);
  });
await disk.open();

const hostMs: number[] = [];
const servedMs: number[] = [];
// The first starts create the stores.
for (const folder of Object.values(folders)) await startMs(folder);
for (let round = 0; round < rounds; round++) {
  hostMs.push(await startMs(folders.host));
  const began = performance.now();
  await disk.saveImage(join(scratch, 'images'), round);
  const imageMs = performance.now() - began;
  servedMs.push(imageMs + (await startMs(folders.served)));
}
console.log(`host ${median(hostMs).toFixed(0)} ms, served disk ${median(servedMs).toFixed(0)} ms`);
console.log(`ratio ${(median(servedMs) / median(hostMs)).toFixed(2)}`);

/** From the launch until the store is open. Both sides enter the disk's namespace. */
async function startMs(folder: string): Promise<number> {
  const [file, ...args] = [...prefix, program, folder];
  const began = performance.now();
  let openMs = NaN;
  for await (const line of execa(file, args))
    if (line === 'open') openMs = performance.now() - began;
  return openMs;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1]!;
}
