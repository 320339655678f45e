/** One table from the steps of several clusters. */
import { statusOf } from '../../../core/findings/sweep-account.ts';
import type { StepResult } from '../../../core/findings/sweep-table.ts';
import { searchPartOf } from '../../../core/model/search-part.ts';
import type { JudgedCluster } from '../../../store/clusters.ts';
import type { VerdictFile } from '../../../store/verdict-file.ts';
import { sumOfTries } from './tries.ts';

/** Only a step that has started has counted its requests. */
export const hasRun = ({ requests }: StepResult): boolean => requests !== undefined;

/** The steps after the calm one that a cluster has passed under its load. */
export const passedFaults = ({ sweep = [] }: VerdictFile): StepResult[] =>
  sweep.slice(1).filter(({ outcome, requests }) => requests && passingOutcomes.has(outcome));

const passingOutcomes = new Set(['passed', 'warning']);

/** For a step that ran in several clusters, as the calm one does. One hit outweighs any misses. */
const precedence = ['violation', 'undecided', 'cut-off', 'warning', 'passed', 'hit-nothing'];

/** The steps that ran, then those that no cluster got to, and those that none could try. */
export function mergeSteps(clusters: readonly JudgedCluster[]): StepResult[] {
  const all = clusters.flatMap(({ verdict }) => verdict.sweep ?? []);
  const ran = Map.groupBy(all.filter(hasRun), ({ id }) => id);
  const others = all.filter(({ id }) => !ran.has(id));
  // The last cluster that planned a step knows why it did not run.
  const due = new Map(
    others.filter(({ outcome }) => outcome !== 'not-tried').map((step) => [step.id, step]),
  );
  // The later runs of a search list only the steps that they add to its first round.
  const fullTables = clusters
    .filter(({ plan }) => searchPartOf(plan) === searchPartOf(clusters[0]!.plan))
    .map(({ verdict }) => verdict.sweep ?? []);
  // A short-lived cluster may have made no long write, although others have.
  const isInAll = (id: string) => fullTables.every((table) => table.some((step) => step.id === id));
  const untried = new Map(
    others
      .filter(({ steps }) => steps === undefined || steps.length === 0)
      .filter(({ id }) => !due.has(id) && (id !== 'torn-writes' || isInAll(id)))
      .map((step) => [`${step.id} ${step.fault} ${step.target}`, step]),
  );
  const planned = [...ran.values().map(decidingResult), ...due.values()];
  return [...planned, ...omittedSteps(all, planned), ...untried.values()];
}

/** A row for each step and workload, since a step may fail in one and keep a promise in another. */
export const stepsOfEachWorkload = (clusters: readonly JudgedCluster[]): StepResult[] =>
  [...Map.groupBy(clusters, ({ plan }) => plan.workload).values()].flatMap(mergeSteps);

/** Clusters may leave out different steps. Lists each once, unless it was planned. */
function omittedSteps(rows: readonly StepResult[], planned: readonly StepResult[]): StepResult[] {
  const listed = new Set(planned.map(({ id }) => id));
  const omitted: StepResult[] = [];
  for (const row of rows) {
    const steps = row.steps?.filter((id) => !listed.has(id)) ?? [];
    if (steps.length === 0) continue;
    for (const id of steps) listed.add(id);
    const isWhole = steps.length === row.steps?.length;
    omitted.push(
      isWhole ? row : { ...row, id: steps[0]!, fault: steps.join(', '), target: '', steps },
    );
  }
  return omitted;
}

/** One row for the rounds of each step in a cluster, with their count. */
export function withCountedTries(rows: readonly StepResult[]): StepResult[] {
  const asTry = (row: StepResult): StepResult => {
    const tested = statusOf(row) === 'not-tested' ? 0 : 1;
    return { ...row, tries: { tested, untested: 1 - tested } };
  };
  const ran = Map.groupBy(rows.filter(hasRun).map(asTry), ({ id }) => id);
  return [...ran.values().map(decidingResult), ...rows.filter((row) => !hasRun(row))];
}

function decidingResult(results: readonly StepResult[]): StepResult {
  const rankOf = ({ outcome }: StepResult): number => precedence.indexOf(outcome);
  const first = results.toSorted((a, b) => rankOf(a) - rankOf(b))[0]!;
  // Workloads test different promises, and a step may pass in one and fail in another.
  const promises = new Set(
    results
      .filter((step) => [statusOf(first), 'passed'].includes(statusOf(step)))
      .flatMap((step) => step.promises ?? []),
  );
  const outages = results.flatMap(({ outageSeconds }) => outageSeconds ?? []);
  const deciding = {
    ...first,
    ...(promises.size > 0 && { promises: [...promises] }),
    ...(outages.length > 0 && { outageSeconds: Math.max(...outages) }),
  };
  if (results.some(({ tries }) => tries)) return { ...deciding, ...totalsOfTries(results) };
  // A fresh cluster tries the states of a point that a failure has left.
  const states = results.flatMap((step) => step.states ?? []);
  if (states.length < 2) return deciding;
  return {
    ...deciding,
    states: { ...states.at(-1)!, tried: states.flatMap(({ tried }) => tried) },
  };
}

const totalsOfTries = (results: readonly StepResult[]): Partial<StepResult> => ({
  tries: sumOfTries(results.flatMap(({ tries }) => tries ?? [])),
  requests: results.reduce((sum, { requests = 0 }) => sum + requests, 0),
  failed: results.reduce((sum, { failed = 0 }) => sum + failed, 0),
});
