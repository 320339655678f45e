/**
 * Generates the two workflows for GitHub Actions. They are separate files, because GitHub disables
 * a whole file that has a schedule when a public repository is idle, and because a job that a
 * condition skips counts as a passed check.
 */
import {
  aptInstall,
  commandLine,
  hasMerge,
  hasShards,
  indented,
  type Job,
  jobName,
  nightsFolder,
  nodeComment,
  packCommand,
  resultFolders,
  runFolders,
  scalar,
  searches,
  seedVariable,
  shardCount,
  type Tier,
  timeoutMinutes,
  whyExcluded,
  yamlPattern,
} from './workflow-text.ts';

export const pullRequestWorkflow = (job: Job): string => `name: ${jobName(job.folder)}
# A merge queue waits for the required checks of its own event.
on: [pull_request, merge_group]
permissions:
  contents: read
jobs:
  dsp:
${testingKeys(job, 'quick', 'dsp')}
`;

/** The id is the same in all jobs and attempts of a workflow run. */
const seed = '${{ inputs.seed || github.run_id }}';

export const nightlyWorkflow = (job: Job): string => `name: ${jobName(job.folder, 'dsp-nightly')}
run-name: \${{ github.workflow }} with seed ${seed}
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a night to repeat, or empty for a new one
permissions:
  contents: read
env:
  ${seedVariable}: ${seed}
jobs:
${hasShards(job) ? shardJobs(job) : `  nightly:\n${testingKeys(job, 'nightly', 'dsp')}`}
`;

const shardJobs = (job: Job): string => `  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [${Array.from({ length: shardCount }, (_, index) => index + 1).join(', ')}]
${testingKeys(job, 'nightly', 'dsp-shard-${{ matrix.shard }}')}${hasMerge(job) ? mergeJob(job) : ''}`;

/** If only one artifact matches, it is not downloaded into a folder of its own. */
const unpackShards = `find "$RUNNER_TEMP/shards" -name results.tgz | while read -r file; do tar -xzf "$file" -C "\${file%/*}"; done`;

const mergeJob = (job: Job): string => `
  # Only this job judges the whole sweep. It fails if a shard is missing.
  merge:
    needs: shard
    if: always()
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
${indented(6, installSteps(job))}
      - uses: actions/download-artifact@v8
        with:
          pattern: dsp-shard-*
          path: \${{ runner.temp }}/shards
${indented(6, [
  ...step(unpackShards),
  ...step(`${job.packages.dsp} merge "$RUNNER_TEMP/shards" --out results`, job.folder),
  ...summaryStep(job, [runFolders]),
  ...uploadSteps(job, 'dsp'),
])}`;

const testingKeys = (job: Job, tier: Tier, artifact: string): string => `    runs-on: ubuntu-26.04
    timeout-minutes: ${timeoutMinutes(job, tier)}
    steps:
      - uses: actions/checkout@v7
      - name: Allow the namespaces that servers need
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
${indented(6, [...serverSteps(job.servers), ...installSteps(job)])}
      # Build or install your server here.
${indented(6, [
  ...nightsStep(job, tier, 'restore'),
  ...dspSteps(job, tier),
  ...ownResultsStep(job),
  ...nightsStep(job, tier, 'save'),
  ...summaryStep(job, resultFolders(job)),
  ...uploadSteps(job, artifact),
])}`;

const step = (command: string, folder = ''): readonly string[] => [
  `- run: ${scalar(command)}`,
  ...(folder === '' ? [] : [`  working-directory: ${scalar(folder)}`]),
];

/**
 * The GitHub steps that install Node.js and the project's packages. setup-node can cache only for a
 * package manager that is installed, so it runs a second time if one must be set up.
 */
function installSteps(job: Job): string[] {
  const { major, file } = job.node;
  const { manager, setUp, install, folder, lockFile } = job.packages;
  const node = (...inputs: string[]): string[] => [
    '- uses: actions/setup-node@v7',
    '  with:',
    ...inputs.map((input) => `    ${input}`),
  ];
  const version =
    file === undefined
      ? `node-version: ${major}${nodeComment(job.node)}`
      : `node-version-file: ${scalar(file)}`;
  const cache =
    lockFile === undefined || manager === 'bun'
      ? []
      : [`cache: ${manager}`, `cache-dependency-path: ${yamlPattern(lockFile, '')}`];
  if (setUp.length === 0 && cache.length > 0)
    return [...node(version, ...cache), ...step(install, folder)];
  return [
    // By default, setup-node caches for npm if the root's package.json names it, and then fails
    // without a lock file.
    ...node(version, 'package-manager-cache: false'),
    ...setUp.flatMap((command) => step(command)),
    ...(cache.length === 0
      ? []
      : ['# Once more, because the cache needs the package manager.', ...node(version, ...cache)]),
    ...step(install, folder),
  ];
}

/**
 * Unloads the runner's AppArmor profile for MySQL. Installing the server reloads the profile, so
 * this step must come after that.
 */
const appArmorStep = [
  '- name: Let mysqld use a data folder outside /var/lib/mysql',
  '  run: sudo apparmor_parser -R /etc/apparmor.d/usr.sbin.mysqld || true',
];

const serverSteps = (servers: readonly string[]): readonly string[] => [
  ...aptInstall(servers, 'sudo ').flatMap((command) => step(command)),
  ...(servers.some((name) => /mysql|mariadb/.test(name)) ? appArmorStep : []),
];

/** Ubuntu's sudo-rs ignores `--preserve-env` without a list of names. */
const sudo = 'sudo --preserve-env="$(compgen -e | paste -sd,)"';

/**
 * Runs a command as root in the job's environment. Even so, sudo replaces PATH and drops the search
 * paths of libraries, which actions such as setup-python set.
 */
const asRoot = `${sudo} env ${['PATH', 'LD_LIBRARY_PATH', 'PYTHONPATH']
  .map((name) => `"${name}=$${name}"`)
  .join(' ')}`;

const shard = '${{ matrix.shard }}/${{ strategy.job-total }}';

/** A command runs after another has failed, but not if the job failed before dsp could start. */
function dspSteps(job: Job, tier: Tier): readonly string[] {
  const isMatrix = tier === 'nightly' && hasShards(job);
  return [
    ...step(`${job.packages.dsp} --version`, job.folder),
    '  id: installed',
    '# Containers get clock skew, disk faults and separate networks only from root.',
    ...job.commands.flatMap((command) => {
      const inFirstShard = isMatrix && !command.isSharded ? ' && matrix.shard == 1' : '';
      return [
        ...step(`${asRoot} ${commandLine(command, job.packages.dsp, tier, shard)}`, job.folder),
        `  if: \${{ !cancelled() && steps.installed.outcome == 'success'${inFirstShard} }}`,
      ];
    }),
  ];
}

/** A cache is never replaced, so each attempt saves a new one, and restores the latest. */
function nightsStep(job: Job, tier: Tier, action: 'restore' | 'save'): readonly string[] {
  if (tier === 'quick' || !searches(job)) return [];
  const part = hasShards(job) ? '${{ matrix.shard }}-' : '';
  const prefix = `dsp-nights-${job.folder.replaceAll(/\W/g, '_')}-${part}`;
  return [
    ...(action === 'restore'
      ? ['# The search begins with what earlier nights have not tried.']
      : []),
    `- uses: actions/cache/${action}@v6`,
    ...(action === 'save' ? ['  if: always()'] : []),
    '  with:',
    `    path: ${yamlPattern(job.folder, nightsFolder)}`,
    `    key: ${prefix}\${{ github.run_id }}-\${{ github.run_attempt }}`,
    ...(action === 'restore' ? [`    restore-keys: ${prefix}`] : []),
  ];
}

const ownResultsStep = ({ folder }: Job): readonly string[] => [
  ...step('test ! -d results || sudo chown -R "$(id -u):$(id -g)" results', folder),
  '  if: always()',
];

function summaryStep(job: Job, folders: readonly string[]): readonly string[] {
  const summaries = folders.map((each) => `${each}/summary.md`);
  return [
    '# The summary also lists the faults that this runner could not inject.',
    ...step(`cat ${summaries.join(' ')} >> "$GITHUB_STEP_SUMMARY"`, job.folder),
    '  if: always()',
  ];
}

/** Uploads even after a failure. Each attempt has its own artifact, so a retry replaces none. */
const uploadSteps = (job: Job, name: string): readonly string[] => [
  `# ${whyExcluded}`,
  ...step(packCommand('$RUNNER_TEMP/results.tgz'), job.folder),
  '  if: always()',
  '- if: always()',
  '  uses: actions/upload-artifact@v7',
  '  with:',
  `    name: ${name}-attempt-\${{ github.run_attempt }}`,
  '    path: ${{ runner.temp }}/results.tgz',
];
