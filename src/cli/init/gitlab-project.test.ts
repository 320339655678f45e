import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from './folder.fixture.ts';
import { type GitlabProject, gitlabProjectOf } from './gitlab-project.ts';

const inRequest = '{ if: $CI_PIPELINE_SOURCE == "merge_request_event" }';
const notInRequest = '{ if: $CI_PIPELINE_SOURCE == "merge_request_event", when: never }';
const unit = 'unit: { script: make }';

function projectWith(pipeline: string): GitlabProject {
  const { folder, holder } = folderWith({
    '.gitlab-ci.yml': pipeline,
    'ci/deep/workflow.yml': `workflow: { rules: [${inRequest}] }`,
    'ci/stages.yaml': 'include: /.gitlab-ci.yml\nstages: [verify, deploy]',
  });
  onTestFinished(() => rmSync(holder, { recursive: true }));
  return gitlabProjectOf(folder);
}

test.each([
  ['build: { script: make }', undefined],
  ['stages: [build, test, deploy]', undefined],
  ['stages: [build, verify, package, deploy, smoke-test]', 'verify'],
  ['stages: [.pre, compile, package, release]', 'package'],
  ['stages: [deploy, .post]', 'deploy'],
  ['.early: &early [lint, unit tests]\nstages: [*early, publish]', 'unit tests'],
  ['spec: { inputs: {} }\n---\nstages: [check]', 'check'],
  ['\uFEFFstages:\r\n  - check\r\n', 'check'],
  ['include: ci/stages.yaml', 'verify'],
  ['include: ci/stages.yaml\nstages: [check]', 'check'],
  ['a: *undefined', undefined],
])('beside the pipeline %j, the gate has the stage %s', (pipeline, stage) => {
  expect(projectWith(pipeline).stage).toBe(stage);
});

const workflow = (...rules: string[]): string => `workflow: { rules: [${rules.join(', ')}] }`;
const template = (name: string): string => `include: { template: ${name}.gitlab-ci.yml }`;
const always = '{ when: always }';

test.each([
  `${template('Workflows/MergeRequest-Pipelines')}\n${unit}`,
  `${workflow(always)}\n${unit}`,
  workflow('{ if: $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS, when: never }', always),
  `${workflow('{ if: $CI_MERGE_REQUEST_DRAFT == "true", when: never }', always)}\n${unit}`,
  `${workflow('{ changes: [docs], when: never }', inRequest)}\n${unit}`,
  `include: ci/**.yml\n${unit}`,
  `unit: { rules: [${inRequest}] }`,
  'unit: { only: [merge_requests] }',
  `.base: { rules: [${inRequest}] }\nunit: { extends: .base }`,
  `.base: { rules: [${inRequest}] }\nunit: { rules: [!reference [.base, rules]] }`,
])('beside %j, the gate runs in the pipeline of the merge request', (pipeline) => {
  expect(projectWith(pipeline)).toEqual({ kind: 'merge request', doubts: [] });
});

test.each([
  unit,
  `${template('Workflows/Branch-Pipelines')}\n${unit}`,
  `${workflow(notInRequest, always)}\n${unit}`,
  `${workflow('{ if: $CI_PIPELINE_SOURCE == "push" }')}\nunit: { rules: [${inRequest}] }`,
  `${workflow(always)}\nunit: { only: [branches] }`,
  `${workflow(always)}\nunit: { except: [merge_requests] }`,
  `include: ci/*.yml\n${unit}`,
  `include: ci/deep/workflow.yml\n${workflow('{ if: $CI_COMMIT_BRANCH }')}\n${unit}`,
  `include: { local: ci/deep/workflow.yml, rules: [{ if: $CI_COMMIT_TAG }] }\n${unit}`,
  `unit: { rules: [${notInRequest}, ${always}] }`,
  `.unused: { rules: [${inRequest}] }\n${unit}`,
  'unit: { extends: unit, rules: [{ if: $CI_COMMIT_TAG && $RELEASE }] }',
  'unit: { rules: !reference [unit, rules] }',
])('beside %j, the gate runs in the pipeline of the branch', (pipeline) => {
  expect(projectWith(pipeline)).toEqual({ kind: 'branch', doubts: [] });
});

test.each([
  [template('Auto-DevOps'), 'branch', /cannot read .*Auto-DevOps/],
  ['include: { project: team/ci, file: all.yml }', 'branch', /cannot read .*team\/ci/],
  [workflow('{ if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH }'), 'branch', /allow no pipeline/],
  [workflow('{ if: $SKIP, when: never }', inRequest), 'merge request', /depend on SKIP/],
  [
    'unit: { rules: [{ if: $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == "master" }] }',
    'branch',
    /depend on CI_MERGE_REQUEST_TARGET_BRANCH_NAME/,
  ],
])('beside %j, dsp chooses the %s and says what to check', (pipeline, kind, doubt) => {
  expect(projectWith(pipeline)).toEqual({ kind, doubts: [expect.stringMatching(doubt)] });
});
