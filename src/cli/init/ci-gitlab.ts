/** Generates the jobs of both tiers for GitLab CI. They extend one hidden job. */
import { relative } from 'node:path';
import { quoted } from '../../core/text/shell-quoting.ts';
import type { ProjectNode } from './ci-node.ts';
import {
  aptInstall,
  commandLine,
  hasMerge,
  hasShards,
  indented,
  type Job,
  jobName,
  nightsFolder,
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

/**
 * The kind of pipeline in which the quick tier runs. In a project that has only branch pipelines,
 * a rule for merge requests would start a second one, which lacks the project's other jobs and yet
 * decides whether the request may be merged.
 */
export type PipelineKind = 'merge request' | 'branch';

/** `pipeline` is the project's `.gitlab-ci.yml`, if it has one. */
export const pipelineKindOf = (pipeline: string | undefined): PipelineKind =>
  pipeline === undefined || /^[^#\n]*merge_request/im.test(pipeline) ? 'merge request' : 'branch';

const isNightly = `$CI_PIPELINE_SOURCE == "schedule" || $${seedVariable}`;

const quickConditions: Readonly<Record<PipelineKind, string>> = {
  'merge request': '$CI_PIPELINE_SOURCE == "merge_request_event"',
  branch: '$CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH',
};

export const gitlabPipeline = (job: Job, kind: PipelineKind): string =>
  [
    hiddenJob(job),
    quickJob(job, kind),
    nightlyJob(job),
    ...(hasMerge(job) ? [mergeJob(job)] : []),
  ].join('\n');

/** The merge downloads the archives of all shards into one folder, so their names must differ. */
const archive = 'dsp-results-$CI_JOB_ID.tgz';

/** `after_script` also runs after a failure, in a new shell in the root of the repository. */
function hiddenJob(job: Job): string {
  const { folder, packages, servers, usesDocker } = job;
  const needs = usesDocker
    ? "Docker-in-Docker needs a privileged runner, as GitLab.com's are.\n" +
      '# Its containers get no clock or disk faults, which the sweep lists as not tested.'
    : 'A runner that is not privileged limits what can be tested; npx dsp doctor says how.';
  const reports = resultFolders(job).map((each) => `- ${yamlPattern(folder, `${each}/junit.xml`)}`);
  return `# ${needs}
${jobName(folder, '.dsp')}:
  image: ${nodeImage(job.node)}
${usesDocker ? dockerService : ''}  before_script:
${script([...aptInstall(servers, ''), ...installLines(job)])}    # Build or install your server here.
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

const quickJob = (job: Job, kind: PipelineKind): string => `${jobName(job.folder)}:
  extends: ${jobName(job.folder, '.dsp')}
  rules:
    - if: ${isNightly}
      when: never
    - if: ${quickConditions[kind]}
  timeout: ${timeoutMinutes(job, 'quick')}m
  script:
${script(dspLines(job, 'quick'))}`;

/** A campaign counts up from the seed, and the ids of two nights may be close. */
const seedLines = [
  `${seedVariable}=\${${seedVariable}:-\${CI_PIPELINE_ID}000}`,
  `echo "To repeat this night, run a pipeline with the variable ${seedVariable}=$${seedVariable}"`,
];

const nightlyJob = (job: Job): string => `# Create a nightly pipeline schedule for this job.
${jobName(job.folder, 'dsp-nightly')}:
  extends: ${jobName(job.folder, '.dsp')}
  rules:
    - if: ${isNightly}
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
  const { folder, packages, usesDocker } = job;
  return `# Only this job judges the whole sweep. It fails if a shard is missing.
${jobName(folder, 'dsp-merge')}:
  extends: ${jobName(folder, '.dsp')}
  rules:
    - if: ${isNightly}
      when: always
  needs:
    - ${jobName(folder, 'dsp-nightly')}
${usesDocker ? '  services: []\n' : ''}  timeout: 15m
  before_script:
${script([...installLines(job), ...changeFolder(packages.folder, folder)])}  script:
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
    const line = commandLine(command, job, tier, '$CI_NODE_INDEX/$CI_NODE_TOTAL');
    return isParallel && !command.isSharded ? `test "$CI_NODE_INDEX" != 1 || ${line}` : line;
  });
  if (lines.length === 1) return lines;
  return [...lines.map((line) => `${line} || dsp_status=$?`), 'exit "${dsp_status:-0}"'];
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
    - name: docker:28-dind
      alias: docker
      command: ['--tls=false']
  variables:
    DOCKER_HOST: tcp://docker:2375
    DOCKER_TLS_CERTDIR: ''
`;

/** Debian 13, whose packages the job installs, has no images of older or short-lived versions. */
const nodeImage = ({ major }: ProjectNode): string =>
  [20, 22].includes(major) || major >= 24 ? `node:${major}-trixie` : `node:${major}`;
