/** Writes the CI jobs into the root of the repository; never overwrites a file. */
import { join } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { ciCommands, needsPrivileges } from './ci-commands.ts';
import type { JobConfiguration } from './ci-configuration.ts';
import { nightlyWorkflow, pullRequestWorkflow } from './ci-github.ts';
import { gatePipeline, nightlyPipeline } from './ci-gitlab.ts';
import { projectNode } from './ci-node.ts';
import { configuredPackages } from './ci-packages.ts';
import { serverPackages, switchesToDocker, usesDocker } from './ci-servers.ts';
import { configText } from './config-text.ts';
import { branchScript, nightlyBranchOf, refInput } from './gitlab-branch.ts';
import { gitlabFile } from './gitlab-files.ts';
import type { PipelineKind } from './gitlab-pipeline.ts';
import { type GitlabProject, gitlabProjectOf } from './gitlab-project.ts';
import { type Installation, installation } from './package-manager.ts';
import type { InitRow } from './row.ts';
import type { Workflow } from './workflow-files.ts';
import { hasShards, type Job, shardCount, type Tier } from './workflow-text.ts';
import { writeNew } from './write-config.ts';

/** Writes the jobs. Returns rows for the user: what they run, and the next steps. */
export function writeWorkflow(workflow: Workflow, config: JobConfiguration): readonly InitRow[] {
  if (!config.hasClient && !config.hasCommand)
    throw usageError(
      'the jobs need a load, and the configuration has neither a client nor a command',
      "add your stress tool or tests to defineConfig, as in load: ['./stress.sh'], and repeat this command",
    );
  const { service, root, folder, files, paths } = workflow;
  const code = configText(join(root, folder));
  const packages = withConfiguredPackages(installation(root, folder), root, code);
  const node = projectNode(root, folder);
  const flags = switchesToDocker(config, service) ? ['--runtime', 'docker'] : [];
  const { commands, rows } = ciCommands(config, flags);
  const job = {
    folder,
    node,
    packages,
    servers: serverPackages(config, code, service),
    commands,
    usesDocker: usesDocker(config, service),
    inContainer: service === 'gitlab' && needsPrivileges(config),
  };
  const gitlab = service === 'gitlab' ? gitlabProjectOf(root) : undefined;
  const contents = gitlab
    ? [gatePipeline(job, gitlab), nightlyPipeline(job, files.script), branchScript(files.nightly)]
    : [pullRequestWorkflow(job), nightlyWorkflow(job)];
  for (const [index, path] of paths.entries()) writeNew(path, contents[index]!);
  return [
    ...tierRows(job, gitlab?.kind),
    ...rows,
    ...(gitlab && job.usesDocker && !job.inContainer ? [remoteDaemonRow] : []),
    ['job uses', `Node ${node.major}`, node.warning ?? node.file ?? 'no file pins a version'],
    ...(node.warning === undefined ? [] : [otherNodeRow]),
    ...(packages.isPlugAndPlay ? [linkerRow] : []),
    [
      'next',
      `edit both ${gitlab ? '.yml files' : 'workflows'}`,
      'build or install your server there',
    ],
    packages.tarball === undefined
      ? ['next', 'check package.json', 'CI needs dsp as a git URL or a file of the repository']
      : ['next', `commit ${packages.tarball}`, 'CI installs dsp from that file'],
    ...(gitlab ? gitlabRows(job, workflow, gitlab) : []),
  ];
}

/** Without a package.json, only the job's command says what to install. */
function withConfiguredPackages(packages: Installation, root: string, code: string): Installation {
  if (packages.tarball === undefined) return packages;
  const others = configuredPackages(code, join(root, packages.folder)).map((each) => quoted(each));
  return { ...packages, install: [packages.install, ...others].join(' ') };
}

function tierRows(job: Job, kind: PipelineKind | undefined): readonly InitRow[] {
  const flagsOf = (tier: Tier): string[] => {
    const flags = new Set(job.commands.flatMap(({ flagsOfTier }) => flagsOfTier[tier]));
    // Each campaign has its own number of seeds.
    return [...flags].filter((flag) => !flag.startsWith('--seeds'));
  };
  const shards = hasShards(job) ? [`${shardCount} shards`] : [];
  return [
    ['tier', `each ${kind ?? 'pull request'}`, flagsOf('quick').join(', ') || 'as configured'],
    ['tier', 'every night', [...flagsOf('nightly'), 'a new seed', ...shards].join(', ')],
  ];
}

function gitlabRows(job: Job, { files, paths }: Workflow, { doubts }: GitlabProject): InitRow[] {
  const branch = nightlyBranchOf(files.nightly);
  const includeRow = ['next', `add "include: ${files.gate}"`, `to ${gitlabFile}`];
  return [
    ...(files.gate === gitlabFile ? [] : [includeRow]),
    ...doubts.map((doubt) => ['next', 'check that a merge request runs dsp', doubt]),
    job.usesDocker || job.inContainer ? runnerRow : processesRow,
    ['next', `sh ${quoted(paths[2]!)}`, `pushes the branch ${branch}, which has only dsp's jobs`],
    [
      'next',
      `create a pipeline schedule for ${branch}`,
      `set its input ${refInput} to your default branch; do not save a schedule without that input`,
    ],
  ];
}

const otherNodeRow: InitRow = [
  'next',
  'check your packages on that Node',
  'the job installs them with it, and runs your servers on it unless they are containers',
];

const remoteDaemonRow: InitRow = [
  'job omits',
  'clock and disk faults',
  "they need root on the Docker daemon's host, such as a shell runner with sudo",
];

const runnerRow: InitRow = [
  'next',
  'check the runner',
  "Docker-in-Docker needs a privileged one, such as GitLab.com's",
];

const processesRow: InitRow = [
  'next',
  'check the runner',
  "an unprivileged one needs runtime: 'docker' for volumes, and for replicas with a fixed port",
];

const linkerRow: InitRow = [
  'next',
  'add "nodeLinker: node-modules"',
  'to .yarnrc.yml: the built-in systems fail under Plug’n’Play',
];
