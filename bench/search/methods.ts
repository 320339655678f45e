/** The ways to spend a night, each run until its first violation or the end of its CPU time. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { ProcessTreeMeter } from '../process-tree.ts';

export interface Method {
  readonly name: string;
  readonly command: (cpuSeconds: number) => string;
}

export interface MethodResult {
  readonly hasPassed: boolean;
  readonly cpuSeconds: number;
  readonly finding?: string;
}

export const system = 'replicated-log';

export const firstRound: Method = {
  name: 'first',
  command: () => 'sweep --depth first --no-shrink',
};

/** The first round is repeated within the search's time. All have another seed than it had. */
export const methods: readonly Method[] = [
  {
    name: 'search',
    // On a busy host, a budget of only the CPU time would end too soon.
    command: (seconds) =>
      `sweep --budget-seconds ${Math.ceil(1.5 * seconds)} --jobs 1 --stop-on-violation --no-shrink`,
  },
  { name: 'sweeps', command: () => 'sweep --until-fail --fail-on invalid --no-shrink' },
  {
    name: 'campaign',
    command: () =>
      'campaign --nemesis all --seeds 1000 --workers 1 --stop-at-first --fail-on invalid',
  },
];

export async function runMethod(
  root: string,
  method: Method,
  cpuSecondsMax: number,
): Promise<MethodResult> {
  const out = join(root, 'out');
  rmSync(out, { recursive: true, force: true });
  const seed = method === firstRound ? 1 : 2;
  const flags = `--system ${system} --runtime sim --seed ${seed} --quiet`;
  const words = `${method.command(cpuSecondsMax)} ${flags}`.split(' ');
  const dsp = execa(process.execPath, [join(root, 'bin/dsp.js'), ...words, '--out', out], {
    cwd: root,
    reject: false,
    forceKillAfterDelay: false,
  });
  using meter = new ProcessTreeMeter(dsp.pid!);
  let signals = 0;
  // A mutant may loop for ever, and then never sees the first signal.
  using _watch = setInterval(() => {
    const share = meter.secondsAt(Date.now()) / cpuSecondsMax;
    if (share >= 1 + signals / 3) dsp.kill(signals++ === 0 ? 'SIGINT' : 'SIGKILL');
  }, 250);
  const { exitCode } = await dsp;
  const finding = globSync(join(out, '**/verdict.json'))
    .map((path) => JSON.parse(readFileSync(path, 'utf8')) as VerdictFile)
    .find(({ verdict }) => verdict === 'invalid')
    ?.summary.slice(0, 160);
  const cpuSeconds = Math.round(meter.secondsAt(Date.now()));
  return { hasPassed: exitCode === 0, cpuSeconds, ...(finding && { finding }) };
}
