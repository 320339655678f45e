/**
 * The command that repeats a run: the seed, and every setting that is not its default. Some
 * settings are always named: those from a configuration file or a variable, because they have other
 * defaults there and may be missing elsewhere, and those that a planted bug would change.
 */
import { flagName } from '../../config/fields.ts';
import { type ConfigKey, configSchema } from '../../config/schema.ts';
import { checkSecondsOf, type Settings, settingsOf } from '../../config/settings.ts';
import { present } from '../../core/data/present.ts';
import type { Plan, PlannedExploration } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { recheckCommand } from '../../store/run-commands.ts';
import { triggerSettings } from './bug-settings.ts';

/** `npx dsp test --nemesis partition … --seed 7`, quoted for a shell. */
export function replayCommand(settings: Settings): string {
  if (settings.explore) return exploreCommand(settings, settings.explore);
  const { nodes } = configSchema.parse({});
  const defaults = settingsOf(configSchema.parse({ nodes: settings.nodes }));
  const { config, settings: given = [] } = settings.given ?? {};
  const chosen = settings.bugs.length === 0 ? [] : changedByBugs(settings);
  const flags = Object.entries(flagValues).flatMap(([key, valuesIn]) => {
    const values = valuesIn(settings);
    if (given.includes(key) || chosen.includes(key))
      return values.length === 0 ? (emptyListFlags[key] ?? []) : flagsOf(key, values);
    return values.join() === valuesIn(defaults).join() ? [] : flagsOf(key, values);
  });
  const file = config === undefined ? [] : flagsOf('config', [config]);
  const size =
    settings.nodes === nodes && !given.includes('nodes') ? [] : [`--nodes ${settings.nodes}`];
  return ['npx dsp test', ...file, ...size, ...flags, `--seed ${quoted(settings.seed)}`].join(' ');
}

/** An exploration always needs its configuration file, so that file's settings are left out. */
function exploreCommand(settings: Settings, explore: PlannedExploration): string {
  const { overrides, only = [], preemptions, shard, timeLimitSeconds } = explore;
  const valuesOf = {
    ...flagValues,
    nodes: () => [`${settings.nodes}`],
    seed: () => [settings.seed],
  };
  const own = present({
    config: settings.given?.config,
    only: list(only)[0],
    preemptions: preemptions === 1 ? undefined : preemptions,
    shard: shard && `${shard.index}/${shard.count}`,
    timeLimit: timeLimitSeconds,
  });
  return [
    'npx dsp explore',
    ...Object.entries(own).flatMap(([key, value]) => flagsOf(key, [String(value)])),
    ...Object.entries(valuesOf).flatMap(([key, valuesIn]) =>
      overrides.includes(key) ? flagsOf(key, valuesIn(settings)) : [],
    ),
  ].join(' ');
}

/** The plan that explores all of this subject, and no other. */
export function withOnlySubject(plan: Plan, id: string | undefined): Plan {
  const { shard: _, timeLimitSeconds: __, ...explore } = plan.explore!;
  return { ...plan, explore: { ...explore, ...(id !== undefined && { only: [id] }) } };
}

/** Runs the system and workload of a sweep with the faults that `flags` select. */
export function otherFaultCommand(settings: Settings, flags: string): string {
  const words = replayCommand(settings).match(/--[\w-]+ (?:'[^']*'|\\'|[^\s'])+/g) ?? [];
  const kept = words.filter((flag) =>
    /^--(config|nodes|system|workload|runtime|network|toxiproxy|image|option) (?!'?sweep\.)/.test(
      flag,
    ),
  );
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
  const trigger = triggerSettings(bugs, runtime);
  return [
    ...(trigger?.workload === workload ? [] : ['workload']),
    ...(trigger?.nemesis.join() === nemeses.join() ? [] : ['nemesis']),
    ...((trigger?.faultSeconds ?? stability.faultSeconds).join() === stability.faultSeconds.join()
      ? []
      : ['faultSeconds']),
  ];
}

const flagsOf = (key: string, values: readonly string[]): readonly string[] =>
  values.map((text) => `--${flagName(key)} ${quoted(text)}`);

/** The flags that replace a configured list by an empty one. */
const emptyListFlags: Readonly<Record<string, readonly string[]>> = {
  nemesis: ['--nemesis none'],
  bug: ["--bug ''"],
};

/** False for a schedule, and for a plan of another version, whose seed would give another run. */
export const canRepeatByFlags = (plan: Plan): boolean =>
  plan.schedule === undefined && rulesOf(plan).isCurrent;

/** The command that searches for a smaller run with the same failure. */
export const shrinkCommand = (folder: string): string => `npx dsp shrink ${quoted(folder)}`;

/**
 * The command that judges another tool's history again, with the same flags. A list becomes a
 * repeated flag.
 */
export const recheckFileCommand = (
  path: string,
  flags: Readonly<Record<string, string | boolean | readonly string[]>>,
): string =>
  [
    recheckCommand(path),
    ...Object.entries(flags).flatMap(([flag, value]) =>
      typeof value === 'boolean'
        ? [`--${value ? '' : 'no-'}${flag}`]
        : [value].flat().map((each) => `--${flag} ${quoted(each)}`),
    ),
  ].join(' ');

/** The command that continues a campaign. */
export const resumeCommand = (folder: string): string =>
  `npx dsp campaign --resume ${quoted(folder)}`;

/** The values of each setting's flag; none for an empty setting. */
const flagValues: Partial<Record<ConfigKey, (settings: Settings) => readonly string[]>> = {
  system: ({ system }) => [system],
  workload: ({ workload }) => [workload],
  nemesis: ({ nemeses }) => list(nemeses),
  runtime: ({ runtime }) => [runtime],
  concurrency: ({ concurrency }) => [String(concurrency)],
  rate: ({ rateOpsPerSec }) => [rateOpsPerSec === 0 ? 'max' : String(rateOpsPerSec)],
  timeLimit: ({ timeLimitSeconds }) => [String(timeLimitSeconds)],
  bug: ({ bugs }) => list(bugs),
  toxiproxy: ({ toxiproxy }) => [toxiproxy],
  network: ({ network = 'auto' }) => [network],
  image: ({ images }) => pairs(images),
  option: ({ options }) => pairs(options),
  faultSeconds: ({ stability }) => [stability.faultSeconds.join('-')],
  calmSeconds: ({ stability }) => [stability.calmSeconds.join('-')],
  operationTimeoutMs: ({ operationTimeoutMs }) => [String(operationTimeoutMs)],
  readyTimeoutMs: ({ readyTimeoutMs }) => [String(readyTimeoutMs)],
  statusTimeoutMs: ({ statusTimeoutMs }) => [String(statusTimeoutMs)],
  recoveryBoundSeconds: ({ recoveryBoundSeconds }) => [String(recoveryBoundSeconds)],
  quietSeconds: ({ quietSeconds }) => [String(quietSeconds)],
  checkBudgetSeconds: ({ checkBudgetSeconds, timeLimitSeconds }) =>
    checkBudgetSeconds === checkSecondsOf(timeLimitSeconds) ? [] : [String(checkBudgetSeconds)],
  checkMemoryMegabytes: ({ checkMemoryMegabytes }) => [String(checkMemoryMegabytes)],
};

const pairs = (record: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(record).map(([name, value]) => `${name}=${value}`);

const list = (items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : [items.join(',')];
