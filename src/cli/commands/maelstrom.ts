/**
 * `dsp maelstrom`: runs a program that was written for Maelstrom, Jepsen's workbench for toy
 * distributed systems. It translates Maelstrom's flags into dsp's, and calls `dsp test` or `dsp
 * campaign` with them.
 */
import { Args, Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { usageError } from '../../core/errors.ts';
import { dspFlagsOf } from '../../config/maelstrom/flags.ts';
import { latencyNames } from '../../config/maelstrom/system.ts';
import { topologyNames } from '../../config/maelstrom/topologies.ts';
import { maelstromWorkloads } from '../../../workloads/maelstrom/registry.ts';
import { summaries } from './summaries.ts';

const workloads = Object.keys(maelstromWorkloads).map((name) => name.replace('maelstrom-', ''));

const stringFlag = (helpValue: string, summary: string) => Flags.string({ helpValue, summary });
const dspGroup = { helpGroup: "DSP'S OWN" };

/** dsp's flags that Maelstrom does not have. They are forwarded unchanged. */
const dspFlags = {
  runtime: Flags.string({
    ...dspGroup,
    helpValue: 'sim',
    summary:
      'process, or sim for a Node.js program: virtual time, exact replay and shrinking [process]',
  }),
  seed: Flags.string({
    ...dspGroup,
    helpValue: '42',
    summary: 'seed of all random choices [a new one]',
  }),
  pattern: Flags.string({
    ...dspGroup,
    helpValue: 'generation-clock',
    summary: "check this pattern's invariants from the JSON events on stderr",
  }),
  seeds: Flags.string({ ...dspGroup, helpValue: '100', summary: 'with campaign: how many seeds' }),
  workers: Flags.string({
    ...dspGroup,
    helpValue: '4',
    summary: 'with campaign: how many runs at a time',
  }),
  option: Flags.string({
    ...dspGroup,
    helpValue: 'kill.target=one',
    multiple: true,
    multipleNonGreedy: true,
    summary: 'an option of a nemesis, KEY=VALUE',
  }),
  out: Flags.string({
    ...dspGroup,
    helpValue: 'results',
    summary: 'where run folders are written [results]',
  }),
  'until-fail': Flags.boolean({ ...dspGroup, summary: 'repeat until a run is not valid' }),
  'check-determinism': Flags.boolean({
    ...dspGroup,
    summary: 'run a simulation twice, and compare',
  }),
  'no-shrink': Flags.boolean({ ...dspGroup, summary: 'do not shrink a simulated run that failed' }),
  'dry-run': Flags.boolean({ ...dspGroup, summary: 'print the plan and start nothing' }),
  json: Flags.boolean({ ...dspGroup, summary: 'print the verdict file' }),
  quiet: Flags.boolean({ ...dspGroup, char: 'q', summary: 'no progress' }),
};

export class Maelstrom extends DspCommand {
  static override summary = summaries.maelstrom;
  static override description =
    'Words after -- are passed to the program. Exits with 0 valid, 1 invalid, 2 unknown, 64 usage, and 69 if the program cannot be started or breaks the protocol.';
  static override usage = 'maelstrom test|campaign -w WORKLOAD --bin PROGRAM [FLAGS] [-- WORDS]';
  static override examples = [
    'dsp maelstrom test -w echo --bin ./node --node-count 1 --time-limit 10',
    'dsp maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition',
    'dsp maelstrom test -w g-set --bin node.js --runtime sim --nemesis lost-message,duplicate-message',
    'dsp maelstrom campaign -w lin-kv --bin raft.js --runtime sim --nemesis partition,pause --seeds 100',
  ];
  static override args = {
    action: Args.string({
      required: true,
      ignoreStdin: true,
      options: ['test', 'campaign', 'serve'],
      description: 'one run, or many; serve only says where the reports are',
    }),
  };
  static override flags = {
    workload: Flags.string({
      char: 'w',
      helpValue: 'broadcast',
      options: workloads,
      summary: `what clients do: ${workloads.join(', ')}`,
    }),
    bin: stringFlag('./node', "the node's program, or a command such as 'python3 node.py'"),
    'node-count': stringFlag('5', 'how many nodes: n0, n1, …; without it there are n1 to n5'),
    nodes: stringFlag('n1,n2,n3', 'the names of the nodes, instead of a count'),
    'time-limit': stringFlag('20', 'seconds of load [60]'),
    rate: stringFlag('10', 'operations per second of all clients together [5]'),
    concurrency: stringFlag('2n', 'clients: a number, or a multiple of the nodes [1n]'),
    latency: stringFlag('100', 'the mean delay of a message between servers, in ms [0]'),
    'latency-dist': stringFlag(
      'exponential',
      `its distribution: ${latencyNames.join(', ')} [constant]`,
    ),
    nemesis: stringFlag(
      'partition',
      'faults, comma-separated: partition, kill, pause, slow-link, lost-message, duplicate-message',
    ),
    'nemesis-interval': stringFlag(
      '10',
      'the mean seconds between the start and the end of faults [10]',
    ),
    topology: stringFlag(
      'tree4',
      `the neighbours for broadcast: ${topologyNames.join(', ')} [grid]`,
    ),
    availability: stringFlag(
      'total',
      'the share of operations that must succeed: total, or 0 to 1',
    ),
    'consistency-models': stringFlag(
      'read-committed',
      'isolation levels to check, comma-separated [strict-serializable]',
    ),
    'key-count': stringFlag('10', 'keys in use at a time, for transactions and kafka [10]'),
    'max-txn-length': stringFlag('4', 'the most reads and writes in a transaction [4]'),
    'max-writes-per-key': stringFlag('16', 'the writes after which a key is replaced [16]'),
    'test-count': stringFlag('10', 'how many runs; the first that fails is the last [1]'),
    'log-stderr': Flags.boolean({ summary: "also print the nodes' logs" }),
    'log-net-send': Flags.boolean({ summary: 'print each message when it is sent' }),
    'log-net-recv': Flags.boolean({ summary: 'print each message when it arrives' }),
    ...dspFlags,
  };

  override async run(): Promise<number> {
    const separatorIndex = this.argv.includes('--') ? this.argv.indexOf('--') : this.argv.length;
    const programArguments = this.argv.slice(separatorIndex + 1);
    const { args, flags } = await this.parse(Maelstrom, this.argv.slice(0, separatorIndex));
    if (args.action === 'serve')
      throw usageError(
        'reports are files, and need no server',
        'dsp open shows the latest; results/index.html lists all',
      );
    if (flags.workload === undefined)
      throw usageError('--workload is missing', `-w ${workloads.join('|')}`);
    if (flags.bin === undefined)
      throw usageError('--bin is missing', "it names the node's program: --bin ./node");
    const setFlags = Object.entries(
      flags as Record<string, string | string[] | boolean | undefined>,
    ).filter(([, each]) => each !== undefined && each !== false);
    const values = Object.fromEntries(setFlags.map(([name, each]) => [name, String(each)]));
    const testCount = flags['test-count'] ?? '1';
    const isLogging = setFlags.some(([name]) => name.startsWith('log-'));
    const argv = [
      // Maelstrom's flags in translation, then dsp's own flags unchanged.
      ...dspFlagsOf(values, programArguments),
      ...setFlags
        .filter(([name]) => name in dspFlags)
        .flatMap(([name, each]) =>
          each === true ? [`--${name}`] : [each].flat().map((text) => `--${name}=${text}`),
        ),
      ...(testCount === '1' ? [] : [`--repeat=${testCount}`, '--until-fail']),
      // The progress display would overwrite the logged lines.
      ...(isLogging ? ['--quiet'] : []),
    ];
    const Command =
      args.action === 'test'
        ? (await import('./test.ts')).Test
        : (await import('./campaign.ts')).CampaignCommand;
    return new Command([...new Set(argv)], this.config).run();
  }
}
