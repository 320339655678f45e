/**
 * Chooses the dsp commands for a generated CI job. The configuration is never executed: the
 * decisions come from matching patterns in its source code.
 */
import { isDatabasePort } from '../../core/host/database-addresses.ts';
import { restorableProtocols } from '../../core/protocols/registry.ts';
import { configuredServers } from './ci-servers.ts';
import type { InitRow } from './row.ts';
import { exampleAction } from './service-workload.ts';
import type { CiCommand } from './workflow-text.ts';

export interface CiCommands {
  readonly commands: readonly CiCommand[];
  /** Rows for the user that explain which commands were chosen or left out. */
  readonly rows: readonly InitRow[];
}

/**
 * Returns `dsp explore` and one command that injects faults, as far as the configuration allows
 * them. `code` is its source without comments, Compose files are resolved from `folder`, and
 * `flags` are added to every command.
 */
export function ciCommands(code: string, folder: string, flags: readonly string[]): CiCommands {
  const whyNot = whyNotExplored(code, folder);
  // Traffic is enough for an exploration, but faults need actions that the service has.
  const onlyExplores = whyNot === undefined && hasTraffic(code) && !hasOwnActions(code);
  const commands = [
    ...(whyNot === undefined ? [exploreCommand(code)] : []),
    ...(onlyExplores ? [] : [faultCommand(code)]),
  ];
  return {
    commands: commands.map((command) => ({ ...command, flags: [...flags, ...command.flags] })),
    rows: [
      ...commands.map(({ name, why }) => ['job runs', `dsp ${name}`, why]),
      ...(whyNot === undefined ? [] : [['job omits', 'dsp explore', whyNot]]),
      ...(onlyExplores ? [['job omits', 'dsp test', 'add it once you have written actions']] : []),
      ...(whyNot === undefined && hasTraffic(code) ? [trafficRow] : []),
      ...(!onlyExplores && hasActions(code) && !hasChecks(code) ? [checksRow] : []),
    ],
  };
}

const isSimulated = (code: string): boolean => /\bruntime\s*:\s*['"]sim['"]/.test(code);

const exploreCommand = (code: string): CiCommand => ({
  name: 'explore',
  flags: isSimulated(code) ? ['--runtime', 'process'] : [],
  why: `with the ${hasTraffic(code) ? 'traffic' : 'actions'}; for pull requests only --depth first`,
});

const trafficRow: InitRow = [
  'next',
  'give the job its traffic',
  'install what the tests need, or commit a recording without real passwords',
];

const checksRow: InitRow = [
  'next',
  'write once or invariants',
  'without them only stored ids are checked',
];

/** Whether the code has a property `actions`, possibly in shorthand: it describes a service. */
const hasActions = (code: string): boolean => /\bactions\s*[:,}]/.test(code);

const hasOwnActions = (code: string): boolean => hasActions(code) && !code.includes(exampleAction);

const hasTraffic = (code: string): boolean => /\btraffic\s*[:,}]/.test(code);

/** Whether the code has a property `once`, `invariants` or `checks` that is not `{}` or `[]`. */
const hasChecks = (code: string): boolean =>
  /\b(once|invariants|checks)\s*([,}]|:(?!\s*(\{\s*\}|\[\s*\])))/.test(code);

/**
 * Returns why `dsp explore` would refuse the configuration, if it would. This mirrors the checks of
 * `validateExploration`, as far as the source code reveals them.
 */
function whyNotExplored(code: string, folder: string): string | undefined {
  if (!hasActions(code) && !hasTraffic(code)) return 'it needs a workload of actions, or traffic';
  if (/\baddresses\s*:/.test(code)) return 'a role has addresses, so dsp cannot restore it';
  // `outside` lists the `host:port` addresses beyond the run that nodes may reach.
  const outside = /\boutside\s*:\s*\[([^\]]*)/.exec(code)?.[1] ?? '';
  if (outside.match(/(?<=:)\d+/g)?.some((port) => isDatabasePort(Number(port))))
    return 'outside names a database, which dsp cannot restore';
  if (/wire\.read['"]\s*:\s*['"]?false/.test(code)) return 'wire.read is false';
  const schemes = restorableProtocols.flatMap(({ urlSchemes }) => urlSchemes).join('|');
  // A database that dsp starts is a ready-made role, or a role whose `url` has a database's scheme.
  const hasStore =
    configuredServers(code, folder).readyMade.length > 0 ||
    new RegExp(`\\burl\\s*:[^\`]*=>\\s*\`(${schemes})s?:`).test(code);
  return hasStore ? undefined : 'it needs a PostgreSQL, MySQL, MariaDB or Redis that dsp starts';
}

/**
 * The command that injects faults: a campaign under the simulator, and otherwise one test. A sweep
 * tries each fault in turn.
 */
function faultCommand(code: string): CiCommand {
  const isSweep = /\bnemesis\s*:\s*\[?\s*['"]sweep['"]/.test(code);
  // The configuration of a service names its own nemeses, and a flag would replace them.
  const hasConfiguredFaults = isSweep || (hasActions(code) && /\bnemesis\s*:/.test(code));
  const nemeses = hasConfiguredFaults ? [] : ['--nemesis', 'partition,kill,pause'];
  const faults = hasConfiguredFaults ? 'the configured faults' : 'partitions, kills and pauses';
  if (isSimulated(code))
    return {
      name: 'campaign',
      flags: [...nemeses, '--seeds', isSweep ? '5' : '20'],
      why: `${isSweep ? 'the sweep' : faults} with several seeds, because simulated runs are cheap`,
    };
  // A time limit would cut off the last steps of a sweep.
  if (isSweep) return { name: 'test', flags: [], why: 'the configured sweep, one fault at a time' };
  return { name: 'test', flags: [...nemeses, '--time-limit', '60'], why: `${faults}, for 60 s` };
}
