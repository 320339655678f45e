/**
 * Creates a campaign from the command line's flags. All of it is checked before anything starts.
 */
import { seedsMax, runsPlanned, type CampaignSpec, type Keep } from '../../campaign/campaign.ts';
import { cellsOf, type MatrixEntries } from '../../campaign/cells.ts';
import { runSecondsMaxOf } from '../../campaign/runtime.ts';
import type { IsFree } from '../../campaign/variation.ts';
import { fromText } from '../../config/fields.ts';
import type { ResolvedConfig } from '../../config/resolve.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { usageError } from '../../core/errors.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { versions } from '../../run/versions.ts';
import { workloadsOfSystem } from '../all-workloads.ts';
import { shardFrom, wholeNumberFlag } from '../numbers.ts';

/** The unparsed flag values; a repeatable flag has a list. */
export interface RawCampaignFlags {
  readonly system: readonly string[] | undefined;
  readonly workload: readonly string[] | undefined;
  /** `--workload all`, which is not in `workload`. */
  readonly hasAllWorkloads?: boolean;
  readonly nemesis: readonly string[] | undefined;
  readonly seeds: string | undefined;
  readonly shard: string | undefined;
  readonly keep: string | undefined;
  readonly runSecondsMax: string | undefined;
  /** Tells whether a setting was left unset, and so may vary with the seed. Absent if none may. */
  readonly isFree?: IsFree;
}

/** The defaults for settings that are not given. */
export interface CampaignDefaults {
  readonly workloadOf: (system: string) => string;
  /**
   * Whether that workload is a default, configured or chosen, which decides whether seeds may vary
   * it.
   */
  readonly workloadSource?: MatrixEntries['workloadSource'];
  /**
   * The fault families to leave out unless they are named, because this host cannot inject them.
   */
  readonly without?: readonly string[];
  /** Default options from the selected pattern and planted bugs, for the runs that read them. */
  readonly options: Readonly<Record<string, string>>;
}

const seedsDefault = 100;
const runSecondsLimit = 1_000_000;

/**
 * Builds the matrix of systems, workloads and faults, whose combinations are the campaign's cells.
 * Throws a usage error if it is invalid.
 */
export function newCampaign(
  { config, given }: Pick<ResolvedConfig, 'config' | 'given'>,
  flags: RawCampaignFlags,
  defaults: CampaignDefaults,
  definitions: Definitions,
): CampaignSpec {
  const settings = settingsFromConfig(config, given);
  const shard = shardFrom(flags.shard);
  if (shard !== undefined && config.seed === undefined)
    throw usageError('--shard needs --seed: without it, each part draws other seeds', '--seed 1');
  const workloadsOf = (system: string): readonly string[] =>
    flags.hasAllWorkloads
      ? workloadsOfSystem(system, defaults.workloadOf(system), definitions)
      : (flags.workload ?? [defaults.workloadOf(system)]);
  const isChosen = flags.hasAllWorkloads === true || flags.workload !== undefined;
  const entries: MatrixEntries = {
    systems: new Map(
      (flags.system ?? [settings.system]).map((system) => [system, workloadsOf(system)]),
    ),
    nemeses: flags.nemesis?.map((text) => fromText('nemesis', [text], '') as string[]) ?? [
      config.nemesis,
    ],
    defaultOptions: defaults.options,
    without: defaults.without ?? [],
    workloadSource: isChosen ? 'chosen' : (defaults.workloadSource ?? 'default'),
  };
  const cells = cellsOf(settings, entries, definitions, flags.isFree);
  const count =
    flags.seeds === undefined ? seedsDefault : wholeNumberFlag('--seeds', flags.seeds, 1, seedsMax);
  const campaign: CampaignSpec = {
    format: 'dsp-campaign',
    version: 1,
    dsp: versions().dsp,
    cells,
    seeds: { first: settings.seed, count },
    ...(shard === undefined ? {} : { shard }),
    keep: (flags.keep ?? 'failed') as Keep,
    runSecondsMax:
      flags.runSecondsMax === undefined
        ? Math.max(...cells.map(({ plan }) => runSecondsMaxOf(plan)))
        : wholeNumberFlag('--run-seconds-max', flags.runSecondsMax, 1, runSecondsLimit),
  };
  refuseEmptyShard(campaign);
  return campaign;
}

/**
 * Throws if the shard (this machine's part of the runs) is empty, because it would pass without
 * having tested anything.
 */
function refuseEmptyShard(campaign: CampaignSpec): void {
  if ([...runsPlanned(campaign).values()].some((runs) => runs > 0)) return;
  const all = campaign.cells.length * campaign.seeds.count;
  throw usageError(
    `--shard: part ${campaign.shard?.index} of ${campaign.shard?.of} is empty: the campaign has only ${all} runs`,
    `${all}/${all} is the last that is not`,
  );
}
