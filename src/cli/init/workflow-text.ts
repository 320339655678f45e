/**
 * What the YAML for GitHub and for GitLab share. The gate has two tiers: a quick one for each pull
 * request, and a nightly one with a new seed and all workloads.
 */
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { ProjectNode } from './ci-node.ts';
import type { Installation } from './package-manager.ts';

export type CiService = 'github' | 'gitlab';

export type Tier = 'quick' | 'nightly';

export interface CiCommand {
  readonly name: 'explore' | 'sweep' | 'test' | 'campaign';
  /** The flags of both tiers. */
  readonly flags: readonly string[];
  readonly flagsOfTier: Readonly<Record<Tier, readonly string[]>>;
  /** Why the job runs it. */
  readonly why: string;
  /** The nightly shards divide it. Any other command runs whole, in the first shard. */
  readonly isSharded: boolean;
  /** At night it has a budget, and records what it has tried for the next night. */
  readonly searches?: true;
}

export interface Job {
  /** Where dsp runs, relative to the root of the repository. */
  readonly folder: string;
  readonly node: ProjectNode;
  readonly packages: Installation;
  /** Packages for apt. */
  readonly servers: readonly string[];
  /** Each command runs even if the previous one fails. */
  readonly commands: readonly CiCommand[];
  readonly usesDocker: boolean;
  /** The commands run through `dsp container`, because the job's own container lacks privileges. */
  readonly inContainer: boolean;
}

export const shardCount = 4;

/** Its name must not begin with `DSP_`, which is reserved for settings. */
export const seedVariable = 'NIGHTLY_SEED';

export const hasShards = ({ commands }: Job): boolean =>
  commands.some(({ isSharded }) => isSharded);

export const searches = ({ commands }: Job): boolean => commands.some((each) => each.searches);

export const nightsFolder = 'results/nights';

/** Only the merge can tell whether a sweep is complete. A campaign's shard is judged alone. */
export const hasMerge = ({ commands }: Job): boolean =>
  commands.some(({ isSharded, name }) => isSharded && name !== 'campaign');

/** `shard` is the service's expression for `i/n`. */
export function commandLine(command: CiCommand, dsp: string, tier: Tier, shard = ''): string {
  const { name, flags, flagsOfTier, isSharded } = command;
  const nightly = [`--seed "$${seedVariable}"`, ...(isSharded ? [`--shard "${shard}"`] : [])];
  return [
    dsp,
    name,
    ...flags,
    ...flagsOfTier[tier],
    ...(tier === 'nightly' ? nightly : []),
    // The job's campaigns are simulated, so a repeated run would end in the same way.
    ...(name === 'campaign' ? [] : ['--retry-unknown']),
    '--out results',
  ].join(' ');
}

/** For each command and its repetition. */
const minutesOfTier: Readonly<Record<Tier, number>> = { quick: 60, nightly: 150 };

export const timeoutMinutes = ({ commands }: Job, tier: Tier): number =>
  minutesOfTier[tier] * commands.length;

/** A job's name, quoted for YAML if necessary. */
export const jobName = (folder: string, prefix = 'dsp'): string =>
  scalar(`${prefix} ${folder}`.trim());

/** The text as a YAML scalar on one line, quoted if necessary. */
export const scalar = (text: string): string =>
  stringify(text, { lineWidth: 0, blockQuote: false }).trimEnd();

/**
 * A glob for `files` below the folder. Glob characters in the folder's name are escaped with
 * brackets: both CI services read `[*]` as a literal `*`.
 */
export const yamlPattern = (folder: string, files: string): string =>
  scalar(join(folder.replaceAll(/[[*?]/g, '[$&]'), files));

/**
 * The globs for the commands' result folders. A run's folder is `results/<kind of run>/<time and
 * seed>`, where the kind has a hyphen. So neither pattern matches the link `results/latest`.
 */
export const resultFolders = ({ commands }: Job): readonly string[] => [
  ...new Set(
    commands.map(({ name }) => (name === 'campaign' ? 'results/campaigns/*' : runFolders)),
  ),
];

export const runFolders = 'results/*-*/*';

/** A comment for the line that chooses the job's Node, if that is not the project's. */
export const nodeComment = ({ warning }: ProjectNode): string =>
  warning === undefined ? '' : ` # ${warning}`;

export const whyExcluded = 'Whole requests are left out, because they may hold secrets.';

/**
 * Packs the results. GitHub's upload refuses a name with a colon, and drops hidden files and file
 * modes, all of which a kept disk may have. Neither the report nor `dsp check` reads the excluded
 * files. Every job excludes them, because its configuration may get traffic later.
 */
export const packCommand = (archive: string): string =>
  `test ! -d results || tar -czf "${archive}" --exclude='requests.json' --exclude='*.har' results`;

export const aptInstall = (servers: readonly string[], prefix: string): readonly string[] =>
  servers.length === 0
    ? []
    : [
        `${prefix}apt-get update`,
        `${prefix}DEBIAN_FRONTEND=noninteractive apt-get install --yes ${servers.join(' ')}`,
      ];

export const indented = (spaces: number, lines: readonly string[]): string =>
  lines.map((line) => ' '.repeat(spaces) + line).join('\n');
