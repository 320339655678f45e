/** `dsp sweep`: tries every fault, one step at a time. It equals `dsp test --nemesis sweep`. */
import { Flags } from '@oclif/core';
import { present } from '../../core/data/present.ts';
import { usageError } from '../../core/errors.ts';
import { sweepCommand } from '../../core/model/command-load.ts';
import { defaultRecoveryBoundSeconds, patienceSeconds } from '../../core/model/plan.ts';
import { sweepName } from '../../core/model/sweep.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { DspCommand } from '../command.ts';
import { settingFlags } from '../setting-flags.ts';
import { splitAtCommand } from '../traffic-flags.ts';
import { summaries } from './summaries.ts';
import { runTest, Test } from './test.ts';

/** The steps decide which faults happen, and when. */
const randomFaultFlags = new Set(['nemesis', 'fault-seconds', 'calm-seconds']);

/** The help of the settings whose defaults are not those of `dsp test`. */
const ownSummaries = {
  concurrency: 'client threads: a number, or a multiple of the nodes such as 2n [automatic]',
  rate: 'operations per second of all clients together; max for no limit [automatic]',
  'time-limit': 'seconds for all steps; any that are left make the verdict unknown [none]',
  'operation-timeout-ms': 'how long a client waits for a response [2000; automatic for a service]',
  'recovery-bound-seconds': `how long a failover or a recovery may take [${patienceSeconds}, with a warning after ${defaultRecoveryBoundSeconds}]`,
  workload:
    'what clients do (dsp list workloads); all for each that the system can run [register, then those that the promises need]',
};

/** The examples of `dsp test` are its defaults, and would read as those of a sweep. */
const ownExamples: Readonly<Record<string, string>> = {
  'time-limit': '3600',
  'recovery-bound-seconds': String(patienceSeconds),
};

const { only, skip, tries, depth, 'budget-seconds': budget, ...otherFlags } = Test.flags;
const sharedFlags = Object.fromEntries(
  Object.entries(otherFlags).filter(([name]) => !randomFaultFlags.has(name)),
) as typeof otherFlags;

export class Sweep extends DspCommand {
  static override summary = summaries.sweep;
  static override description =
    'Each step passes, fails, is skipped or is not tested. The verdict is unknown if a step that you named or wrote was not tested. ' +
    'With a COMMAND, or the folder of a test template, that is the load, and dsp needs no client; load in the configuration is its default. ' +
    'Reads its settings and exits as dsp test does; the nemesis of the configuration does not apply.';
  static override usage = 'sweep [--only STEPS] [--skip STEPS] [--list] [FLAGS] [-- COMMAND]';
  static override examples = [
    'dsp sweep',
    'dsp sweep -- ./stress.sh',
    'dsp sweep --list',
    'dsp sweep --depth first',
    'dsp sweep --budget-seconds 3600',
    'dsp sweep --only kill:leader,partition:halves',
    'dsp sweep --only kill:leader --tries 100',
    'dsp sweep --skip power-loss --keep-going',
    'dsp sweep --jobs 4',
    'dsp sweep --shard 2/4',
  ];
  static override flags = {
    only,
    skip,
    tries,
    list: Flags.boolean({
      summary: 'print the steps and start nothing',
      exclusive: ['dry-run', 'json'],
    }),
    depth,
    'budget-seconds': budget,
    ...sharedFlags,
    ...Object.fromEntries(
      Object.entries(ownSummaries).map(([name, summary]) => [
        name,
        { ...settingFlags[name]!, summary, ...present({ helpValue: ownExamples[name] }) },
      ]),
    ),
  };

  override async run(): Promise<number> {
    const [argv, command] = splitAtCommand(this.argv);
    const { flags } = await this.parse(Sweep, argv);
    return runTest({ ...withCommand(flags, command), nemesis: [sweepName] });
  }
}

function withCommand<Parsed extends Readonly<Record<string, unknown>>>(
  flags: Parsed,
  command: readonly string[] | undefined,
): Parsed {
  if (command === undefined) return flags;
  if (flags['workload'] !== undefined)
    throw usageError('--workload and a command are two loads: give one');
  const options = (flags['option'] as string[] | undefined) ?? [];
  return { ...flags, option: [...options, `${sweepCommand}=${commandLine(command)}`] };
}
