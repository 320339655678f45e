/**
 * Generates the two files for GitLab CI. The gate joins the project's own pipeline. The nightly
 * jobs run from a separate branch (`gitlab-branch.ts`), so their file shares nothing with it.
 */
import { relative } from 'node:path';
import { quoted } from '../../core/text/shell-quoting.ts';
import type { ProjectNode } from './ci-node.ts';
import { refInput, refVariable, seedInput } from './gitlab-branch.ts';
import type { PipelineKind } from './gitlab-pipeline.ts';
import type { GitlabProject } from './gitlab-project.ts';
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
  scalar,
  searches,
  seedVariable,
  shardCount,
  type Tier,
  timeoutMinutes,
  whyExcluded,
  yamlPattern,
} from './workflow-text.ts';

const quickConditions: Readonly<Record<PipelineKind, string>> = {
  'merge request': '$CI_PIPELINE_SOURCE == "merge_request_event"',
  branch: '$CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH',
};

export const gatePipeline = (job: Job, { kind, stage }: GitlabProject): string =>
  [hiddenJob(job, '.dsp', [], stage), quickJob(job, kind)].join('\n');

export const nightlyPipeline = (job: Job, scriptFile: string): string =>
  [
    `# Do not include this file in your pipeline. ${scriptFile} creates the branch that runs it.\n`,
    commitJob(job),
    hiddenJob(job, '.dsp-nightly', checkOutLines),
    nightlyJob(job),
    ...(hasMerge(job) ? [mergeJob(job)] : []),
  ].join('\n');

/** The merge downloads the archives of all shards into one folder, so their names must differ. */
const archive = 'dsp-results-$CI_JOB_ID.tgz';

/** `after_script` also runs after a failure, in a new shell in the root of the repository. */
function hiddenJob(job: Job, name: string, firstLines: readonly string[], stage?: string): string {
  const { folder, packages, usesDocker, inContainer } = job;
  const servers = inContainer ? ['docker-cli', 'docker-buildx'] : job.servers;
  const serverStep =
    inContainer && !usesDocker
      ? 'Build your server here, into the project. Add the packages that it needs to --install.'
      : 'Build or install your server here.';
  const reports = resultFolders(job).map((each) => `- ${yamlPattern(folder, `${each}/junit.xml`)}`);
  return `# ${runnerNeeds(job)}
${jobName(folder, name)}:
  image: ${nodeImage(job.node)}${nodeComment(job.node)}
${stage === undefined ? '' : `  stage: ${scalar(stage)}\n`}${usesDocker || inContainer ? dockerService : ''}  before_script:
${script([...firstLines, ...aptInstall(servers, ''), ...installLines(job)])}    # ${serverStep}
${script(changeFolder(packages.folder, folder))}  after_script:
    # ${whyExcluded}
${script([...changeFolder('', folder), packCommand(archive)])}  artifacts:
    when: always
    paths:
      - ${yamlPattern(folder, archive)}
    reports:
      junit:
${indented(8, reports)}
`;
}

function runnerNeeds({ usesDocker, inContainer }: Job): string {
  const privileged = "Docker-in-Docker needs a privileged runner, as GitLab.com's are.";
  if (inContainer) return `${privileged}\n# dsp runs in one of its containers, with every fault.`;
  return usesDocker
    ? `${privileged}\n# Its containers get no clock or disk faults, which the sweep lists as not tested.`
    : 'A runner that is not privileged limits what can be tested; npx dsp doctor says how.';
}

const quickJob = (job: Job, kind: PipelineKind): string => `${jobName(job.folder)}:
  extends: ${jobName(job.folder, '.dsp')}
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      when: never
    # If your merge requests get ${otherKind[kind]} pipelines: ${quickConditions[otherKind[kind]]}
    - if: ${quickConditions[kind]}
  timeout: ${timeoutMinutes(job, 'quick')}m
  script:
${script(dspLines(job, 'quick'))}`;

const otherKind = { 'merge request': 'branch', branch: 'merge request' } as const;

/** Only the nightly branch sets it, so a wildcard that includes the file adds no job elsewhere. */
const isNightly = `$${refVariable}`;

const commitFile = 'dsp-commit.env';

const commitJob = ({
  folder,
  node,
}: Job): string => `# All jobs of a night test the same commit, even if the branch moves on.
${jobName(folder, 'dsp-commit')}:
  image: ${nodeImage(node)}
  rules:
    - if: ${isNightly}
  script:
${script([
  `git fetch --depth 1 -- origin "$${refVariable}"`,
  `echo "NIGHTLY_COMMIT=$(git rev-parse 'FETCH_HEAD^{commit}')" >${commitFile}`,
])}  artifacts:
    reports:
      dotenv: ${commitFile}
`;

/** dsp records `CI_COMMIT_SHA` as the tested build, and the project's steps may read it too. */
const checkOutLines = [
  'git fetch --depth 1 origin "$NIGHTLY_COMMIT"',
  'git checkout --force --detach FETCH_HEAD',
  'export CI_COMMIT_SHA="$NIGHTLY_COMMIT"',
];

/** A campaign counts up from the seed, and the ids of two nights may be close. */
const seedLines = [
  `${seedVariable}=\${${seedVariable}:-\${CI_PIPELINE_ID}000}`,
  `echo "To repeat this night, run a pipeline for $CI_COMMIT_REF_NAME with the inputs ${refInput}=$NIGHTLY_COMMIT and ${seedInput}=$${seedVariable}"`,
];

const nightlyJob = (job: Job): string => `${jobName(job.folder, 'dsp-nightly')}:
  extends: ${jobName(job.folder, '.dsp-nightly')}
  rules:
    - if: ${isNightly}
  needs:
    - ${jobName(job.folder, 'dsp-commit')}
${hasShards(job) ? `  parallel: ${shardCount}\n` : ''}  timeout: ${timeoutMinutes(job, 'nightly')}m
${searches(job) ? nightsCache(job) : ''}  script:
${script([...seedLines, ...dspLines(job, 'nightly')])}`;

/** The name of a parallel job has its index. By default, a failed job saves no cache. */
const nightsCache = ({
  folder,
}: Job): string => `  # The search begins with what earlier nights have not tried.
  cache:
    key: $CI_JOB_NAME_SLUG
    when: always
    paths:
      - ${yamlPattern(folder, nightsFolder)}
`;

const unpackShards =
  'for file in dsp-results-*.tgz; do mkdir -p "dsp-shards/$file" && tar -xzf "$file" -C "dsp-shards/$file"; done';

function mergeJob(job: Job): string {
  const { folder, packages, usesDocker, inContainer } = job;
  return `# Only this job judges the whole sweep. It fails if a shard is missing.
${jobName(folder, 'dsp-merge')}:
  extends: ${jobName(folder, '.dsp-nightly')}
  rules:
    - if: ${isNightly}
      when: always
  needs:
    - ${jobName(folder, 'dsp-commit')}
    - ${jobName(folder, 'dsp-nightly')}
${usesDocker || inContainer ? '  services: []\n' : ''}  timeout: 15m
  before_script:
${script([...checkOutLines, ...installLines(job), ...changeFolder(packages.folder, folder)])}  script:
${script([unpackShards, `${packages.dsp} merge dsp-shards --out results`])}`;
}

const installLines = ({ packages }: Job): readonly string[] => [
  ...packages.setUp,
  ...changeFolder('', packages.folder),
  packages.install,
];

/**
 * The script lines that run dsp. GitLab ends a script at the first command that fails, so with
 * several commands a failing status is saved, and returned at the end.
 */
function dspLines(job: Job, tier: Tier): readonly string[] {
  const isParallel = tier === 'nightly' && hasShards(job);
  const lines = job.commands.map((command) => {
    const line = commandLine(command, dspOf(job), tier, '$CI_NODE_INDEX/$CI_NODE_TOTAL');
    return isParallel && !command.isSharded ? `test "$CI_NODE_INDEX" != 1 || ${line}` : line;
  });
  if (lines.length === 1) return lines;
  return [...lines.map((line) => `${line} || dsp_status=$?`), 'exit "${dsp_status:-0}"'];
}

function dspOf({ packages, node, servers, inContainer }: Job): string {
  if (!inContainer) return packages.dsp;
  return `${packages.dsp} container --base ${nodeImage(node)} --install ${servers.join()}`;
}

/** A relative `cd`, because the lines of a GitLab script share one shell. */
const changeFolder = (from: string, to: string): readonly string[] =>
  from === to ? [] : [`cd ${quoted(relative(`/${from}`, `/${to}`))}`];

/** Each line ends with a line break. */
const script = (commands: readonly string[]): string =>
  commands.map((command) => `    - ${scalar(command)}\n`).join('');

/**
 * The Docker-in-Docker service for GitLab. Without `--tls=false`, the daemon delays its startup to
 * warn about the missing TLS.
 */
const dockerService = `  services:
    - name: docker:29-dind
      alias: docker
      command: ['--tls=false']
  variables:
    DOCKER_HOST: tcp://docker:2375
    DOCKER_TLS_CERTDIR: ''
`;

/** The job installs packages of Debian 13. */
const nodeImage = ({ major }: ProjectNode): string => `node:${major}-trixie`;
