/**
 * Keeps secrets out of a run's files without changing its verdict (docs/adr/0029-redaction.md).
 *
 * Redaction changes data, so it happens in two stages. Data that no checker depends on is redacted
 * here, as it is recorded. The nodes' logs, and the results of a workload with checkers that the
 * user chose, are recorded unchanged; `redact-folder.ts` redacts them after they have been judged.
 */
import { dirname } from 'node:path';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { commandLoadOf, sweepCommand } from '../../core/model/command-load.ts';
import { shellWords } from '../../core/text/shell-words.ts';
import type { Plan } from '../../core/model/plan.ts';
import { present } from '../../core/data/present.ts';
import { trafficOf } from '../../core/model/mode-traits.ts';
import { redactArguments } from '../../redaction/command.ts';
import { addEnvironment, redactionScope, redactor } from '../../redaction/current.ts';
import { redactRecord } from '../../redaction/records.ts';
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
 * Whether the run executes any of the user's code: a system, a workload or a nemesis. A Maelstrom
 * plan counts as built in, because it needs no configuration, but its nodes are the user's program.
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
  // Secrets come from the shell and `.env` files, options, test commands and databases' roles.
  addEnvironment([process.cwd(), dirname(file), ...folders]);
  redactor().learn(options);
  for (const traffic of [trafficOf(plan), definitions.traffic?.settings])
    redactArguments(traffic?.command ?? []);
  redactArguments(shellWords(commandLoadOf(plan) ?? ''));
  // A role's `stepped` describes a real database server that the simulator can run.
  for (const { stepped: databaseServer } of Object.values(roles))
    for (const secret of databaseServer?.secrets ?? []) redactor().addSecret(secret);
  return scope;
}

/**
 * A warning for each option that looks secret, which means that redaction would change its value.
 * Such options stay in the plan, because it must be able to repeat its run.
 */
export const secretOptionWarnings = (options: Plan['options']): string[] =>
  Object.entries(options)
    .filter(([name, value]) => looksSecret(name, value))
    .map(
      ([name]) =>
        `the option ${name} looks secret, and plans and regression tests store options unredacted: pass it in an environment variable`,
    );

function looksSecret(name: string, value: string): boolean {
  if (name !== sweepCommand)
    return redactor().data(value, redactor().names.secrecyOf(name)) !== value;
  const words = shellWords(value);
  return redactArguments(words).some((word, index) => word !== words[index]);
}

/**
 * Whether operations may contain the user's data. dsp's own workloads only write and read values
 * that dsp has generated.
 */
export function operationsMayHoldUserData(plan: Plan, { workloads }: Definitions): boolean {
  // The system and the workload are both dsp's own.
  if (hasBuiltInClients(plan)) return false;
  const isUsersWorkload = workloads[plan.workload] !== builtIn.workloads[plan.workload];
  return isUsersWorkload;
}

/** Whether a checker may depend on the user's data in any way, such as on a token's length. */
export const checkersMayReadUserData = (plan: Plan, definitions: Definitions): boolean =>
  operationsMayHoldUserData(plan, definitions) &&
  definitions.workloads[plan.workload]?.ignoresResults !== true;

/** Returns the function that prepares an entry for the history. */
export function entryRedaction(plan: Plan, definitions: Definitions): (entry: Entry) => Entry {
  if (!mayHaveSecrets(plan)) return (entry) => entry;
  const withValue = operationsMayHoldUserData(plan, definitions);
  const isRedactedAfterJudging = checkersMayReadUserData(plan, definitions);
  return (entry) => {
    // Invocations stay as they are, because replaying and shrinking repeat them.
    if (entry.type === 'invoke') return entry;
    if (!isClient(entry.process)) {
      // `dsp explore` redacts the entries that it adds to the history. Redacting them again could
      // make different values equal.
      const isAlreadyRedacted = entry.f.startsWith('explore-');
      return isAlreadyRedacted ? entry : redactRecord(entry);
    }
    return isRedactedAfterJudging ? entry : redactOperation(entry, withValue);
  };
}

/** Redacts a client's entry: its error, its requests and, with `withValue`, its value. */
export function redactOperation(entry: Entry, withValue = true): Entry {
  const { value, error, requests } = entry;
  // This skips no `requests`: only workloads of actions record them, and those have `withValue`.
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
 * The types of findings that quote a node's log. A quote may start in the middle of a secret, after
 * the part that identifies it as one, so redacting the quote alone could miss it. The run is
 * therefore judged again with the redacted logs.
 */
const quotingFindings = new Set([
  'log-pattern',
  'unexpected-exit',
  'crash-loop',
  'restart-loop',
  'sanitizer-report',
  'thread-exception',
]);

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
