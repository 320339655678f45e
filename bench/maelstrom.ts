/**
 * What dsp costs as the network of Maelstrom's nodes: `npm run bench:maelstrom`, on Linux. The peer
 * is `cat` between two pipes, the least that any program in the middle adds to a message.
 */
import { once } from 'node:events';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { builtDsp } from './built-dsp.ts';

const node = join(import.meta.dirname, 'maelstrom/node.mjs');
const measuredSeconds = 12;

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1]!;

/** Of the process and its descendants, without the nodes. */
function cpuSecondsOf(pid: number): number {
  if (!existsSync(`/proc/${pid}`)) return 0;
  const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  if (words[1] === node) return 0;
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
    .split(' ')
    .filter(Boolean);
  return children.reduce(
    (sum, child) => sum + cpuSecondsOf(Number(child)),
    (Number(fields[11]) + Number(fields[12])) / 100,
  );
}

async function measure(flags: string, latencyMs: number): Promise<string> {
  const out = mkdtempSync(join(tmpdir(), 'dsp-bench-'));
  try {
    const argv = `maelstrom test ${flags} --latency ${latencyMs} --time-limit 20 -q`.split(' ');
    const dsp = execa(process.execPath, builtDsp(...argv, '--bin', node, '--out', out));
    const logs = (): string[] =>
      globSync(join(out, 'latest/nodes/*/stderr.log')).map((path) => readFileSync(path, 'utf8'));
    while (logs().every((log) => log === '')) await Promise.race([sleep(200), dsp]);
    await sleep(3000);
    const before = cpuSecondsOf(dsp.pid!);
    await sleep(measuredSeconds * 1000);
    const cores = (cpuSecondsOf(dsp.pid!) - before) / measuredSeconds;
    await dsp;
    const delays = logs().flatMap((log) => log.split('\n').filter(Boolean).map(Number));
    return `${Math.round(delays.length / 20)} messages a second between nodes, ${cores.toFixed(2)} cores, ${(median(delays) - latencyMs).toFixed(2)} ms added`;
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

async function throughCat(): Promise<number> {
  const cat = execa('cat', { buffer: false });
  const delays: number[] = [];
  for (let count = 0; count < 1000; count++) {
    const sentMs = performance.now();
    cat.stdin.write('{}\n');
    await once(cat.stdout, 'data');
    delays.push(performance.now() - sentMs);
    await sleep(1);
  }
  cat.stdin.end();
  await cat;
  return median(delays);
}

console.log(`cat: ${(await throughCat()).toFixed(2)} ms added`);
console.log(`25 nodes: ${await measure('-w broadcast --node-count 25 --rate 100', 100)}`);
console.log(`3 nodes: ${await measure('-w echo --node-count 3 --rate 1000', 0)}`);
