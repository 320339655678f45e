/**
 * Builds the `dsp test` command that repeats a run: the seed, and every setting that is not its
 * default. Some settings are always named: those from a configuration file or a variable, because
 * they have other defaults there and may be missing elsewhere, and those that a planted bug would
 * change.
 */
import { configSchema } from '../../config/schema.ts';
import { type Settings, settingsFromConfig } from '../../config/settings.ts';
import { commandLoadOf, commandWorkload } from '../../core/model/command-load.ts';
import { withoutShard } from '../../core/model/shard.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { triggerSettings } from './bug-settings.ts';
import { flagsOf, flagValues } from './setting-flags.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { sweepTries, withoutTries } from '../../core/model/sweep-tries.ts';

/** `npx dsp test --nemesis partition … --seed 7`, quoted for a shell. */
export function testCommand(settings: Settings): string {
  const { nodes: defaultNodes } = configSchema.parse({});
  const defaults = settingsFromConfig(configSchema.parse({ nodes: settings.nodes }));
  const { config, pattern, settings: configured = [] } = settings.given ?? {};
  const overriddenByBugs = settings.bugs.length === 0 ? [] : changedByBugs(settings);
  // `--scenario` implies the sweep and its only step.
  const { [sweepScenario]: scenario, 'sweep.only': _, ...options } = settings.options;
  // The option with the command implies its workload.
  const isCommandLoad =
    settings.workload === commandWorkload && commandLoadOf(settings) !== undefined;
  const flags = Object.entries(flagValues).flatMap(([key, valuesIn]) => {
    if (scenario !== undefined && key === 'nemesis') return flagsOf('scenario', [scenario]);
    if (key === 'workload' && isCommandLoad) return [];
    const values = valuesIn(scenario === undefined ? settings : { ...settings, options });
    if (configured.includes(key) || overriddenByBugs.includes(key))
      return values.length === 0 ? (emptyListFlags[key] ?? []) : flagsOf(key, values);
    return values.join() === valuesIn(defaults).join() ? [] : flagsOf(key, values);
  });
  if (pattern !== undefined) flags.push(...flagsOf('pattern', [pattern]));
  const file = config === undefined ? [] : flagsOf('config', [config]);
  const size =
    settings.nodes === defaultNodes && !configured.includes('nodes')
      ? []
      : [`--nodes ${settings.nodes}`];
  return ['npx dsp test', ...file, ...size, ...flags, `--seed ${quoted(settings.seed)}`].join(' ');
}

/** The command that runs one step of a sweep, whichever shard it belongs to. */
export function singleStepCommand(settings: Settings, id: string, tries?: number): string {
  const { 'sweep.workloads': _, ...options } = withoutTries(withoutShard(settings)).options;
  const selection = { 'sweep.only': id, ...(tries && { [sweepTries]: String(tries) }) };
  return testCommand({ ...settings, options: { ...options, ...selection } });
}

/** One flag with its value, which may be quoted for a shell. */
const flagWithValue = /--[\w-]+ (?:'[^']*'|\\'|[^\s'])+/;
/** The flags that describe what is tested and where, except the options of a sweep. */
const setUpFlag =
  /^--(config|nodes|system|pattern|workload|runtime|network|toxiproxy|image|option) (?!'?sweep\.)/;

/** The command that tests the same system and workload with the faults that `flags` select. */
export function otherFaultCommand(settings: Settings, flags: string): string {
  const allFlags = testCommand(settings).match(new RegExp(flagWithValue, 'g')) ?? [];
  const kept = allFlags.filter((flag) => setUpFlag.test(flag));
  return ['npx dsp test', ...kept, flags].join(' ');
}

/** The settings that the planted bugs would override unless a flag sets them. */
function changedByBugs({
  bugs,
  runtime,
  workload,
  nemeses,
  stability,
}: Settings): readonly string[] {
  // The settings that expose the bugs, which `--bug` uses as defaults.
  const trigger = triggerSettings(bugs, runtime);
  return [
    ...(trigger?.workload === workload ? [] : ['workload']),
    ...(trigger?.nemesis.join() === nemeses.join() ? [] : ['nemesis']),
    ...((trigger?.faultSeconds ?? stability.faultSeconds).join() === stability.faultSeconds.join()
      ? []
      : ['faultSeconds']),
  ];
}

/** The flags that replace a configured list by an empty one. */
const emptyListFlags: Readonly<Record<string, readonly string[]>> = {
  nemesis: ['--nemesis none'],
  bug: ["--bug ''"],
};
