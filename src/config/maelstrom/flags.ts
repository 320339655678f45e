/** Translates a command line of Maelstrom into the flags of `dsp test` or `dsp campaign`. */
import { existsSync } from 'node:fs';
import { usageError } from '../../core/errors.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { countOf, numberOf, type Options } from '../../../workloads/maelstrom/options.ts';
import { maelstromWorkloads } from '../../../workloads/maelstrom/registry.ts';

/** Maelstrom's flags by name, without the dashes. A switch has the value `'true'`. */
export type MaelstromFlags = Options;

/**
 * Flags that become options of the system. A workload's flags apply only to it, as in Maelstrom.
 */
const systemFlags = [
  'latency',
  'latency-dist',
  'topology',
  'log-stderr',
  'log-net-send',
  'log-net-recv',
];

/** `programArgs` are passed to the nodes' program. Throws a usage error for an invalid flag. */
export function dspFlagsOf(flags: MaelstromFlags, programArgs: readonly string[]): string[] {
  const { workload = '', bin = '', nemesis = 'none', concurrency = '1n' } = flags;
  const name = `maelstrom-${workload}`;
  const { count, first } = nodesOf(flags);
  const seconds = numberOf(flags, 'time-limit', 60, 0.1, 86_400);
  const interval = numberOf(flags, 'nemesis-interval', 10, 0.01, 86_400);
  const options = [...systemFlags, ...Object.keys(maelstromWorkloads[name]!.options)].flatMap(
    (each) => (flags[each] === undefined ? [] : [`${each}=${flags[each]}`]),
  );
  const program = programArgs.length > 0 && existsSync(bin) ? quoted(bin) : bin;
  // A run without any fault would prove nothing, so the first one comes before the end.
  const calm = [Math.min(interval / 2, seconds / 4), Math.min(1.5 * interval, 0.75 * seconds)];
  const settings = {
    system: 'maelstrom',
    workload: name,
    nemesis,
    nodes: count,
    concurrency,
    // dsp has no rate of 0, so it uses one at which a run has almost no load.
    rate: numberOf(flags, 'rate', 5, 0, 1_000_000) || 0.001,
    'time-limit': seconds,
    'calm-seconds': rangeOf(calm),
    'fault-seconds': rangeOf([interval / 2, 1.5 * interval]),
    'operation-timeout-ms': 5000,
    'ready-timeout-ms': 10_000,
    'quiet-seconds': 0,
  };
  return [
    ...Object.entries(settings).map(([flag, value]) => `--${flag}=${value}`),
    ...[
      `bin=${[program, ...programArgs.map(quoted)].join(' ')}`,
      ...options,
      ...(first === 1 ? ['first-node=1'] : []),
      // These nodes have no connections, so both partition modes are the same.
      ...(nemesis.split(',').includes('partition') ? ['partition.mode=blackhole'] : []),
    ].map((option) => `--option=${option}`),
  ];
}

const rangeOf = (seconds: readonly number[]): string =>
  seconds.map((each) => Number(each.toFixed(3))).join('-');

/** `--node-count` names the nodes from n0 on; without it there are n1 to n5. */
function nodesOf(flags: MaelstromFlags): { count: number; first: number } {
  if (flags['node-count'] !== undefined)
    return { count: countOf(flags, 'node-count', 5), first: 0 };
  const names = (flags['nodes'] ?? 'n1,n2,n3,n4,n5').split(/\s*,\s*/);
  const first = names[0] === 'n0' ? 0 : 1;
  if (names.some((each, index) => each !== `n${first + index}`))
    throw usageError(
      `--nodes is "${flags['nodes']}": expected n0,n1,… or n1,n2,…`,
      `--node-count ${/^\d+$/.test(names[0]!) && names.length === 1 ? names[0] : names.length}`,
    );
  return { count: names.length, first };
}
