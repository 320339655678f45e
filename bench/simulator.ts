/**
 * Speed of the simulator in CPU seconds: `npm run bench:simulator -- [ROUNDS] [SEEDS] [NODES]`,
 * by default 5, 100 and 3,5,9,25.
 *
 * First the simulated seconds per CPU second of `replicated-log` with ten clients at 200 operations
 * a second under `partition`, without checks. Then a whole `dsp campaign` with its start and its
 * worker: judged runs of 30 seconds under all nemeses together, and the growth of memory.
 */
import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readRows } from '../src/campaign/row-file.ts';
import { configSchema } from '../src/config/schema.ts';
import { settingsFromConfig } from '../src/config/settings.ts';
import { nsPerSecond } from '../src/core/time.ts';
import { builtIn } from '../src/run/plan/definitions.ts';
import { familiesOf } from '../src/run/plan/families.ts';
import { makePlan } from '../src/run/plan/plan.ts';
import { simulate } from '../src/run/simulate.ts';
import { nodeKindOf } from '../src/runtimes/capabilities.ts';
import { temporaryFolder } from '../src/runtimes/leftovers/temporary-folder.ts';
import { builtDsp } from './built-dsp.ts';

const [rounds = '5', seeds = '100', sizes = '3,5,9,25'] = process.argv.slice(2);
const goals = { secondsOfFiveNodes: 100, runs: 6 };

for (const nodes of sizes.split(',').map(Number)) await measureVirtualTime(nodes);
measureCampaign();

async function measureVirtualTime(nodes: number): Promise<void> {
  await speedOf(nodes, 'warm');
  const speeds: number[] = [];
  for (let round = 0; round < Number(rounds); round++)
    speeds.push(await speedOf(nodes, String(round)));
  const range = `${Math.min(...speeds).toFixed(1)} to ${Math.max(...speeds).toFixed(1)}`;
  const goal = nodes === 5 ? `, goal ${goals.secondsOfFiveNodes}` : '';
  console.log(
    `${nodes} nodes: ${median(speeds).toFixed(1)} simulated seconds per CPU second (${range})${goal}`,
  );
}

async function speedOf(nodes: number, seed: string): Promise<number> {
  const config = configSchema.parse({
    runtime: 'sim',
    nodes,
    concurrency: 10,
    rate: 200,
    timeLimit: 30,
    nemesis: ['partition'],
    seed,
    option: { 'sim.conditions': 'calm' },
  });
  const plan = makePlan(settingsFromConfig(config), builtIn);
  const began = process.cpuUsage();
  const { history, failure } = await simulate(plan, builtIn);
  const { user, system } = process.cpuUsage(began);
  if (failure !== undefined) throw failure;
  return history.entries.at(-1)!.timeNs / nsPerSecond / ((user + system) / 1e6);
}

function measureCampaign(): void {
  using out = temporaryFolder();
  const system = builtIn.systems['replicated-log']!;
  const nemeses = familiesOf('sim', nodeKindOf(system), system).join(',');
  const flags = `--runtime sim --nemesis ${nemeses} --time-limit 30 --no-vary --seed 1 --workers 1 -q`;
  const cpuSeconds = cpuSecondsOfDsp([
    'campaign',
    ...flags.split(' '),
    '--seeds',
    seeds,
    '--out',
    out.path,
  ]);
  const [rowFile] = globSync('**/rows.jsonl', { cwd: out.path });
  const rows = [...readRows(join(out.path, dirname(rowFile!)))];
  const typical = median(rows.map((row) => row.cpuSeconds));
  console.log(
    `campaign of ${rows.length} runs: ${(rows.length / cpuSeconds).toFixed(2)} judged runs per CPU second ` +
      `(the median run alone: ${(1 / typical).toFixed(2)}), goal ${goals.runs}`,
  );
  const memory = rows.map((row) => row.memoryMegabytes ?? 0);
  const tenth = Math.max(1, Math.floor(rows.length / 10));
  const [early, late] = [memory.slice(tenth, 2 * tenth), memory.slice(-tenth)].map(median);
  console.log(`the worker's memory, second tenth of the runs and last: ${early} and ${late} MiB`);
}

/** Includes child processes, which the shell counts and Node does not. Throws if dsp fails. */
function cpuSecondsOfDsp(args: readonly string[]): number {
  const dsp = [process.execPath, ...builtDsp(...args)];
  const times = execFileSync('sh', ['-c', '"$@" >/dev/null && LC_ALL=C times', 'sh', ...dsp], {
    encoding: 'utf8',
  });
  return times
    .matchAll(/(\d+)m([\d.]+)s/g)
    .reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}
