/**
 * Applies redaction to a run without changing its verdict (docs/adr/0029-redaction.md). What no
 * checker depends on is redacted as it is recorded. Logs, and the results of a workload with
 * checkers that the user chose, are judged first (`redact-folder.ts`).
 */
import { dirname } from 'node:path';
import { type Entry, isClient } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { present } from '../../core/data/present.ts';
import { addEnvironment, redactionScope, redactor } from '../../core/redaction/current.ts';
import { redactRecord } from '../../core/redaction/records.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import {
  builtIn,
  type Definitions,
  hasBuiltInClients,
  isBuiltIn,
  isMaelstromPlan,
} from '../plan/definitions.ts';

/**
 * False if the run executes only built-in code. A Maelstrom plan is built in, but its nodes are the
 * user's program.
 */
export const mayHaveSecrets = (plan: Plan): boolean => !isBuiltIn(plan) || isMaelstromPlan(plan);

/** Registers the run's secrets, and the names that are not secret, until the result is disposed. */
export function beginRedaction(plan: Plan, definitions: Definitions): Disposable {
  const scope = redactionScope();
  if (!mayHaveSecrets(plan)) return scope;
  const { file = '.', redact = [], systems } = definitions;
  const { system, workload, seed, nemeses, options } = plan;
  const roles = systems[system]?.roles ?? {};
  redactor().names.add(redact);
  redactor().addPublic([
    system,
    workload,
    seed,
    ...nemeses,
    ...Object.keys(roles),
    ...topologyOf(plan).nodes,
  ]);
  const folders = Object.values(roles).flatMap(({ workingFolder }) => workingFolder ?? []);
  // Secrets come from the shell and `.env` files, from options, and from the roles of databases.
  addEnvironment([process.cwd(), dirname(file), ...folders]);
  redactor().learn(options);
  for (const { stepped } of Object.values(roles))
    for (const secret of stepped?.secrets ?? []) redactor().addSecret(secret);
  return scope;
}

/**
 * A warning for each option that looks secret, which means that redaction would change its value.
 * Such options stay in the plan, because it must be able to repeat its run.
 */
export const secretOptionWarnings = (options: Plan['options']): string[] =>
  Object.entries(options)
    .filter(([name, value]) => redactor().data(value, redactor().names.secrecyOf(name)) !== value)
    .map(
      ([name]) =>
        `the option ${name} looks secret, and plans and regression tests store options unredacted: pass it in an environment variable`,
    );

/**
 * Whether operations may contain the user's data. dsp's own workloads only write and read values
 * that dsp has generated.
 */
const hasUserValues = (plan: Plan, { workloads }: Definitions): boolean =>
  !hasBuiltInClients(plan) && workloads[plan.workload] !== builtIn.workloads[plan.workload];

/** Whether a checker may depend on the user's data in any way, such as on a token's length. */
export const judgesUserValues = (plan: Plan, definitions: Definitions): boolean =>
  hasUserValues(plan, definitions) && definitions.workloads[plan.workload]?.ignoresResults !== true;

/** Returns the function that prepares an entry for the history. */
export function entryRedaction(plan: Plan, definitions: Definitions): (entry: Entry) => Entry {
  if (!mayHaveSecrets(plan)) return (entry) => entry;
  const withValue = hasUserValues(plan, definitions);
  const isJudged = judgesUserValues(plan, definitions);
  return (entry) => {
    // Invocations stay as they are, because replaying and shrinking repeat them.
    if (entry.type === 'invoke') return entry;
    // An exploration redacts its own marks, and a second pass could make different values equal.
    if (!isClient(entry.process))
      return entry.f.startsWith('explore-') ? entry : redactRecord(entry);
    return isJudged ? entry : redactOperation(entry, withValue);
  };
}

/** Redacts a client's entry: its error, its requests and, with `withValue`, its value. */
export function redactOperation(entry: Entry, withValue = true): Entry {
  const { value, error, requests } = entry;
  if (!withValue && error === undefined) return entry;
  return {
    ...entry,
    value: withValue ? redactor().data(value) : value,
    ...present({
      error: error && redactor().text(error),
      requests: requests?.map((request) => redactor().text(request)),
    }),
  };
}

interface Judged {
  readonly checks: readonly CheckResult[];
}

/**
 * The types of findings that quote a node's log. The quoted lines may begin inside a value, which
 * only the whole log shows to be secret.
 */
const quotingFindings = new Set(['log-pattern', 'unexpected-exit']);

export const quotesLogs = ({ checks }: Judged): boolean =>
  checks.some(({ findings }) => findings.some(({ type }) => quotingFindings.has(type)));

/** Whether each check has the same verdict and the same types of findings. */
export const isSameOutcome = (one: Judged, other: Judged): boolean =>
  outcomeOf(one) === outcomeOf(other);

const outcomeOf = ({ checks }: Judged): string =>
  JSON.stringify(
    checks.map(({ verdict, findings }) => [
      verdict,
      [...new Set(findings.map(({ type }) => type))].toSorted(),
    ]),
  );
