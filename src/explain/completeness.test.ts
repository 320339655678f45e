/** A step, check or recorded name without a description fails here. */
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkerNames } from '../../checkers/registry.ts';
import { readPages, root } from '../../scripts/reference/pages.ts';
import { productSource } from '../../test/support/finding-types.ts';
import { allKept, linuxStates, posixStates } from '../core/faults/crash-state.ts';
import { kindOfStep } from '../core/model/step-id.ts';
import { serviceCatalogue } from '../services/sweep/catalogue.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { clusterCatalogue } from '../sweep/cluster/catalogue.ts';
import { allSteps } from '../sweep/planner/plan-steps.ts';
import { etcdSystem, idsOf } from '../sweep/planner/system.fixture.ts';
import { checkers } from './checkers.ts';
import { explanationsOf, topics } from './explain.ts';
import type { Topic } from './explanation.ts';
import { invariants } from './patterns.ts';
import { crashStates, steps } from './steps/explain-step.ts';
import { gaps } from './steps/gaps.ts';

const missingIn = (among: readonly Topic[], names: Iterable<string>): string[] =>
  [...new Set(names)].filter((name) => among.every((topic) => topic.explain(name).length === 0));

const source = productSource();

test('every definition of a step is described, and no other kind of step', () => {
  const defined = [...clusterCatalogue.definitions, ...serviceCatalogue.definitions]
    .map(({ name }) => name)
    .filter((name) => name !== 'POINT');
  expect(missingIn([steps], defined)).toEqual([]);
  const withoutDefinition = /^(calm|first-start|ACTION\+.+|(before|after|fail|hold)-.+)$/;
  const described = steps.names.map(kindOfStep).filter((kind) => !withoutDefinition.test(kind));
  expect(new Set(described)).toEqual(new Set(defined));
});

test('every step that is planned for five nodes is explained by its id', () => {
  const ids = idsOf(allSteps(clusterCatalogue, etcdSystem({ nodes: 5 })));
  expect(ids.length).toBeGreaterThan(50);
  const unexplained = ids.filter((id) => id !== 'POINT' && explanationsOf(id).length === 0);
  expect(unexplained).toEqual([]);
});

test('every crash state and every gap of a sweep is described', () => {
  expect(missingIn([crashStates], [...linuxStates, ...posixStates, allKept])).toEqual([]);
  const ids = Array.from(source.matchAll(/untriedStep\(\s*'([\w-]+)'/g), ([, id]) => id!);
  expect(ids).toContain('torn-writes');
  expect(missingIn([gaps, steps], ids)).toEqual([]);
});

test('every gap is explained by the label that a result prints', () => {
  const calls = source.matchAll(/untriedStep\(\s*'[\w-]+',\s*(['"])(.+?)\1/g);
  const labels = Array.from(calls, (call) => call[2]!);
  expect(labels).toContain('a real reboot');
  expect(labels.filter((label) => explanationsOf(label).length === 0)).toEqual([]);
});

test('every checker is described, also those that a run adds', () => {
  const added = Array.from(source.matchAll(/\bchecker: '([\w-]+)'/g), ([, name]) => name!);
  expect(added).toContain('completeness');
  expect(missingIn([checkers, invariants], [...checkerNames, ...added])).toEqual([]);
});

function recordedVerdicts(): VerdictFile[] {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-recorded-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const unpacked = globSync(join(root, 'test/fixtures/{released,old-sweeps}/*.tar.gz')).map(
    (archive) => {
      const target = mkdtempSync(join(folder, 'archive-'));
      // The archived folders are read-only, so only root could remove them again.
      execFileSync('tar', ['-xzf', archive, '-C', target, '--wildcards', '*/verdict.json']);
      return target;
    },
  );
  return [join(root, 'results/sample'), ...unpacked]
    .flatMap((each) => globSync(join(each, '**/verdict.json')))
    .map((path) => JSON.parse(readFileSync(path, 'utf8')) as VerdictFile);
}

const namesIn = ({ checks, sweep = [], promises = [] }: VerdictFile): string[] => [
  ...checks.map(({ checker }) => checker),
  ...checks.flatMap(({ findings }) => findings.map(({ type }) => type)),
  ...sweep.flatMap(({ id, steps: ids = [] }) => ids.concat(id)),
  ...promises.map(({ text }) => text),
];

test('every name in the recorded runs is explained', () => {
  const names = recordedVerdicts().flatMap(namesIn);
  expect(names).toEqual(expect.arrayContaining(['not-linearizable', 'kill:leader']));
  expect([...new Set(names)].filter((name) => explanationsOf(name).length === 0)).toEqual([]);
});

test('every step that a pair of the scoreboard expects is explained', () => {
  const ids = readPages('bench/verdicts/pairs/*/pair.json')
    .flatMap(({ text }) => (JSON.parse(text).expected?.steps ?? []) as string[])
    .filter((glob) => !/[*{]/.test(glob));
  expect(ids).toContain('lost-reply:api:db');
  expect(missingIn([steps], ids)).toEqual([]);
});

// `documents.test.ts` checks the pages that are written out, with their anchors.
test('every explanation names a page that exists', () => {
  const pages = topics.flatMap((topic) =>
    topic.names.flatMap((name) => topic.explain(name).map(({ page }) => page.split('#', 1)[0]!)),
  );
  expect([...new Set(pages)].filter((page) => !existsSync(join(root, page)))).toEqual([]);
});
