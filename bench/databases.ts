/**
 * Real databases in the simulator: `npm run bench:databases -- [SERVICE…]`, by default the whole
 * gallery. It needs PostgreSQL, Redis, and `npm install` in `examples/services`.
 *
 * First the cost of one run, in CPU seconds of dsp and all its servers. Then, for each service, a
 * plain campaign until its first failure: simulated, and as processes.
 */
import { join } from 'node:path';
import { execa } from 'execa';
import { configSchema } from '../src/config/schema.ts';
import { loadConfig } from '../src/config/load.ts';
import { settingsFromConfig } from '../src/config/settings.ts';
import { childrenCpuSeconds } from '../src/campaign/workers/children-cpu.ts';
import { definitionsWith } from '../src/run/plan/definitions.ts';
import { makePlan } from '../src/run/plan/plan.ts';
import { simulate } from '../src/run/simulate.ts';
import { temporaryFolder } from '../src/runtimes/leftovers/temporary-folder.ts';
import { isStreamPart } from '../src/simulator/network/stream-part.ts';
import { openDatabases } from '../src/simulator/stepped/databases.ts';
import { topologyOf } from '../src/core/model/topology.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { ClusterSpec } from '../src/core/seams/runtime.ts';
import { readGallery } from '../scripts/examples/gallery.ts';
import { builtDsp } from './built-dsp.ts';

const gallery = join(import.meta.dirname, '../examples/services');
const all = readGallery().flatMap(({ name, build }) => (build === undefined ? [name] : []));
const services = process.argv.length > 2 ? process.argv.slice(2) : all;

await measureOneRun();
for (const service of services) {
  const simulated = await untilFound(service, 'sim');
  const real = await untilFound(service, 'process');
  console.log(
    `${service}: simulated ${simulated.text}; as processes ${real.text}; ${(real.seconds / simulated.seconds).toFixed(1)} times sooner (goal 5)`,
  );
}

async function cpuSecondsOf(work: () => Promise<unknown>): Promise<number> {
  const own = process.cpuUsage();
  const children = childrenCpuSeconds();
  await work();
  const { user, system } = process.cpuUsage(own);
  return (user + system) / 1e6 + childrenCpuSeconds() - children;
}

/** The fixed `lost-update`, without faults, after a first run that loads and compiles. */
async function measureOneRun(): Promise<void> {
  const definitions = definitionsWith(await loadConfig(undefined, join(gallery, 'lost-update')));
  const given = { runtime: 'sim', system: 'wallets', workload: 'deposits', seed: '1' };
  const option = { fixed: 'true', 'sim.conditions': 'calm' };
  const config = configSchema.parse({ ...given, option, timeLimit: 15, concurrency: 20 });
  const plan = makePlan(settingsFromConfig(config), definitions);
  let statements = 0;
  await simulate(plan, definitions, {
    onDelivery({ to, frame }) {
      if (to === 'db' && isStreamPart(frame)) statements += frame.chunk?.requests.length ?? 0;
    },
  });
  const seconds = await cpuSecondsOf(() => simulate(plan, definitions));
  console.log(`${Math.round(statements / seconds)} statements per CPU second (goal 2000)`);

  const system = definitions.systems['wallets']!;
  const { signal } = new AbortController();
  await system.roles['db']!.prepare!({ runtime: 'sim', role: 'db', options: {}, signal });
  const spec = { system, topology: topologyOf(plan), seed: '1', options: {} } as ClusterSpec;
  const startFresh = async (): Promise<void> => {
    await using databases = await openDatabases(spec, ['db' as NodeId], () => {});
    const { conductor } = databases.byNode.get('db' as NodeId)!;
    conductor.step({ kind: 'start' }, { wallUs: 1e15, monotonicUs: 1e9, chance: 0 });
  };
  const rounds = 10;
  const total = await cpuSecondsOf(async () => {
    for (let round = 0; round < rounds; round++) await startFresh();
  });
  console.log(
    `a fresh PostgreSQL, and its removal: ${(total / rounds).toFixed(2)} CPU s (goal 0.15)`,
  );
}

/** Without a folder for the failed run, which would repeat it twice. */
async function untilFound(service: string, runtime: string) {
  using out = temporaryFolder();
  const flags = `--runtime ${runtime} --seed 1 --seeds 10 --stop-at-first --workers 1 --keep none`;
  const command = builtDsp('campaign', ...flags.split(' '), '--out', out.path);
  const beganMs = performance.now();
  const before = childrenCpuSeconds();
  const options = { cwd: join(gallery, service), reject: false };
  const { exitCode } = await execa(process.execPath, command, options);
  const seconds = (performance.now() - beganMs) / 1000;
  const cpu =
    runtime === 'sim' ? ` (${(childrenCpuSeconds() - before).toFixed(0)} CPU s, goal 10)` : '';
  return {
    seconds,
    text: `${exitCode === 1 ? 'found in' : 'NOT FOUND in'} ${seconds.toFixed(0)} s${cpu}`,
  };
}
