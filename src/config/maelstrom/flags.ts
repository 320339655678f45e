/**
 * Translates a command line of Maelstrom (Jepsen's workbench for toy distributed systems) into the
 * flags of `dsp test` or `dsp campaign`. `numberFromOptions(flags, name, default, min, max)` reads
 * one numeric flag.
 */
import { existsSync } from 'node:fs';
import { usageError } from '../../core/errors.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import {
  countOf,
  numberFromOptions,
  type MaelstromOptions,
} from '../../../workloads/maelstrom/options.ts';
import { maelstromWorkloads } from '../../../workloads/maelstrom/registry.ts';

/** Maelstrom's flags by name, without the dashes. A switch has the value `'true'`. */
export type MaelstromFlags = MaelstromOptions;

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
  const timeLimitSeconds = numberFromOptions(flags, 'time-limit', 60, 0.1, 86_400);
  const interval = numberFromOptions(flags, 'nemesis-interval', 10, 0.01, 86_400);
  const options = [...systemFlags, ...Object.keys(maelstromWorkloads[name]!.options)].flatMap(
    (each) => (flags[each] === undefined ? [] : [`${each}=${flags[each]}`]),
  );
  // The option `bin` is a file's path or else a command line. With arguments, a path is quoted.
  const program = programArgs.length > 0 && existsSync(bin) ? quoted(bin) : bin;
  // The minimum and maximum pause between faults. They are capped so that the first fault starts
  // before the time limit, because a run without any fault would prove nothing.
  const calmSeconds = [
    Math.min(interval / 2, timeLimitSeconds / 4),
    Math.min(1.5 * interval, 0.75 * timeLimitSeconds),
  ];
  const settings = {
    system: 'maelstrom',
    workload: name,
    nemesis,
    nodes: count,
    concurrency,
    // dsp has no rate of 0, so it uses one at which a run has almost no load.
    rate: numberFromOptions(flags, 'rate', 5, 0, 1_000_000) || 0.001,
    'time-limit': timeLimitSeconds,
    'calm-seconds': rangeOf(calmSeconds),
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
      // The nodes exchange messages, not connections, so cutting and dropping are the same.
      ...(nemesis.split(',').includes('partition') ? ['partition.mode=blackhole'] : []),
    ].map((option) => `--option=${option}`),
  ];
}

const rangeOf = (seconds: readonly number[]): string =>
  seconds.map((each) => Number(each.toFixed(3))).join('-');

/**
 * The number of nodes, and the number in the first one's name. `--node-count` names the nodes from
 * n0 on, `--nodes` lists them, and the default is n1 to n5.
 */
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
