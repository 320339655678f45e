/** Chooses where the gate fits into a project's own pipelines on GitLab. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gitlabFile } from './gitlab-files.ts';
import { type PipelineKind, pipelineOf } from './gitlab-pipeline.ts';

export interface GitlabProject {
  /**
   * The pipeline in which the gate runs. In a project that has only branch pipelines, a rule for
   * merge requests would start a second one, which lacks the project's other jobs and yet decides
   * whether the request may be merged.
   */
  readonly kind: PipelineKind;
  /** Absent if the pipeline has the default stage, `test`. GitLab refuses a job in any other. */
  readonly stage?: string;
  /** Why the gate may not run for a merge request. */
  readonly doubts: readonly string[];
}

export function gitlabProjectOf(root: string): GitlabProject {
  if (!existsSync(join(root, gitlabFile))) return { kind: 'merge request', doubts: [] };
  const ofRequest = pipelineOf(root, 'merge request');
  const ofBranch = pipelineOf(root, 'branch');
  const isInRequest = ofRequest.isAllowed && (ofRequest.hasJobs || !ofBranch.isAllowed);
  const { isAllowed, stages } = isInRequest ? ofRequest : ofBranch;
  const stage = stageAmong(stages);
  const deciding = isInRequest ? [ofRequest] : [ofRequest, ofBranch];
  const includes = new Set(deciding.flatMap(({ unreadIncludes }) => unreadIncludes));
  const variables = new Set(deciding.flatMap(({ unknownVariables }) => unknownVariables));
  const doubts = [
    ...(isAllowed ? [] : ['workflow:rules seem to allow no pipeline for one']),
    ...(includes.size > 0 ? [`dsp cannot read the rules and stages of ${listed(includes)}`] : []),
    ...(variables.size > 0 ? [`your rules depend on ${listed(variables)}`] : []),
  ];
  return { kind: isInRequest ? 'merge request' : 'branch', ...(stage && { stage }), doubts };
}

const listed = (names: ReadonlySet<string>): string => [...names].join(', ');

const deploying = /deploy|release|publish|^pages$/i;

/** A pipeline with jobs only in `.pre` and `.post` does not run, so these do not qualify. */
function stageAmong(all: readonly string[]): string | undefined {
  if (all.includes('test')) return undefined;
  const stages = all.filter((name) => !name.startsWith('.'));
  const firstDeploying = stages.findIndex((name) => deploying.test(name));
  const earlier = firstDeploying < 0 ? stages : stages.slice(0, firstDeploying);
  return earlier.findLast((name) => /test|verif|check/i.test(name)) ?? earlier.at(-1) ?? stages[0];
}
