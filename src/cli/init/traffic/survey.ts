/** Surveys the traffic that a project already has: tests that send HTTP, and HAR files. */
import type { Sourced } from '../detected-facts.ts';
import { depthOf, type ProjectTree } from '../project-tree.ts';
import { browserSuites } from './browser-suites.ts';
import { collectionSuites } from './collections.ts';
import { inProcessReason, testClientIn } from './in-process.ts';
import { likeliestFirst, sourceSuites } from './source-suites.ts';
import type { HttpSuite, TestedApplication } from './suite.ts';

export interface TrafficSurvey {
  /** Best first: those that work as they are, and API tests before the slower browser tests. */
  readonly suites: readonly HttpSuite[];
  readonly recording: string | undefined;
  /** A test that cannot be recorded, with the reason. */
  readonly inProcess: Sourced<string> | undefined;
}

export const noTraffic: TrafficSurvey = { suites: [], recording: undefined, inProcess: undefined };

export function surveyTraffic(tree: ProjectTree, application: TestedApplication): TrafficSurvey {
  const envCode = tree
    .matching(/^\.?env[\w.-]*$/)
    .map((file) => tree.code(file))
    .join('\n');
  const effortOf = ({ obstacle, condition }: HttpSuite): number =>
    (obstacle ? 2 : 0) + (condition ? 1 : 0);
  const suites = [
    ...sourceSuites(tree, envCode),
    ...collectionSuites(tree),
    ...browserSuites(tree, application, envCode),
  ]
    .filter(({ from }) => !/(^|\/)(examples?|samples?|templates?|fixtures?)\//.test(from))
    .toSorted((a, b) => effortOf(a) - effortOf(b));
  return {
    suites,
    recording: tree.matching(/\.har$/).find((file) => isOwnRecording(tree, file)),
    inProcess: suites.length === 0 ? inProcessTest(tree) : undefined,
  };
}

/** Deeper in a project, a HAR file of another host is usually a mock of a third party's API. */
function isOwnRecording(tree: ProjectTree, file: string): boolean {
  const text = tree.read(file);
  const isLocal = /"url"\s*:\s*"https?:\/\/(localhost|127\.0\.0\.1)\b/.test(text);
  return /"entries"\s*:\s*\[\s*\{/.test(text) && (depthOf(file) === 0 || isLocal);
}

const anyTest =
  /(^|[/._-])(tests?|specs?|e2e)[/._-].*\b(?<=\.)([cm]?[jt]s|py|go|java|kt|rb|php|exs|cs|rs)$/i;

/** A test client is the better example, because a server that a test starts may be a mock. */
function inProcessTest(tree: ProjectTree): Sourced<string> | undefined {
  let fallback: Sourced<string> | undefined;
  for (const from of likeliestFirst(tree.matching(anyTest))) {
    const value = inProcessReason(from, tree.code(from));
    if (value === undefined) continue;
    if (testClientIn(from, tree.code(from)) !== undefined) return { value, from };
    if (/\b(fetch|get|post)\(/i.test(tree.code(from))) fallback ??= { value, from };
  }
  return fallback;
}
