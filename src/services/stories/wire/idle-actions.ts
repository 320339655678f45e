/**
 * Finds the actions of a sweep that are meant to write, succeed, and never write. A failed login
 * with status 200 does that, and no fault can then show a bug in them.
 *
 * Statements carry no tag of their action, so the rule is one of exclusion. An action is idle if it
 * has run by itself several times, and each write up to the end of the calm step arrived while some
 * other action was in flight. A write at any other moment could be its own, however late.
 */
import { gradeOf } from '../../../core/findings/grades.ts';
import { mayHaveWritten } from '../../../../checkers/actions/suspects.ts';
import { json, maskTimes } from '../../../../checkers/explore/masks.ts';
import { unfinishedNote } from '../../../core/findings/unfinished-check.ts';
import {
  type CheckResult,
  combine,
  type Finding,
  unknown,
} from '../../../core/findings/verdict.ts';
import { eachEntry, marksIn } from '../../../core/history/entry-columns.ts';
import type { History } from '../../../core/history/entry.ts';
import { actionsIn, type PerformedAction } from '../../../core/history/performed-actions.ts';
import { sweepMarks } from '../../../core/history/sweep-spans.ts';
import { isServiceCall } from '../../../wire/protocols/registry.ts';
import type { WireLog } from '../../../core/model/exchange.ts';
import { parseRequestLine } from '../../../core/history/request-line.ts';
import { statementsOf } from './statement.ts';
import { isRequest } from './traffic.ts';

const soloRunsMin = 2;

/** Makes the check unknown for an idle action. One whose responses vary may be a search. */
export function withIdleActions(result: CheckResult, history: History, wire: WireLog): CheckResult {
  const [planned] = sweepMarks(marksIn(history), 'sweep-planned');
  if (planned === undefined || !Array.isArray(planned.readOnly)) return result;
  const { readOnly, timeNs } = planned;
  if (wire.unread.length > 0 || (wire.fullAtNs ?? Infinity) < timeNs) return result;
  const statements = statementsOf(wire.between(0, timeNs)).filter((each) => !isRequest(each));
  // Without a database, the service keeps its data where dsp cannot see it.
  if (statements.every(({ protocol }) => isServiceCall(protocol))) return result;
  const writesNs = statements
    .filter(({ access }) => access.kind === 'write' || access.kind === 'other' || access.isOpaque)
    .map(({ arrivedNs }) => arrivedNs);
  const performed = actionsIn(eachEntry(history)).filter(({ callNs }) => callNs < timeNs);
  const idle = idleActionsOf(performed, writesNs).filter(
    ([first]) => !readOnly.includes(first!.action),
  );
  const findings = [...result.findings, ...idle.map(findingOf)];
  const certain = idle.find(
    (runs) => new Set(runs.map((run) => json(maskTimes(run.result)))).size === 1,
  );
  if (certain === undefined) return { ...result, findings };
  const { summary } = findingOf(certain);
  if (result.verdict.verdict === 'invalid')
    return { ...result, findings: [...findings, unfinishedNote('assumption-broken', summary)] };
  return {
    ...result,
    verdict: combine([result.verdict, unknown('assumption-broken')]),
    summary,
    findings,
  };
}

/** Returns the successful runs of each idle action. `writesNs` are the times of all writes. */
export function idleActionsOf(
  performed: readonly PerformedAction[],
  writesNs: readonly number[],
): PerformedAction[][] {
  // The request line of GraphQL does not tell a query from a mutation.
  const isMeantToWrite = (run: PerformedAction): boolean =>
    run.outcome === 'ok' &&
    mayHaveWritten(run) &&
    run.requests.some((line) => !graphQlRequest.test(parseRequestLine(line).request));
  const byAction = Map.groupBy(performed.filter(isMeantToWrite), ({ action }) => action);
  return [...byAction.values()].filter((runs) => {
    const others = performed.filter(({ action }) => action !== runs[0]!.action);
    const overlapsOther = (fromNs: number, toNs: number): boolean =>
      others.some(({ callNs, returnNs }) => callNs <= toNs && fromNs <= returnNs);
    const mayHaveOwnWrite = writesNs.some((ns) => ns >= runs[0]!.callNs && !overlapsOther(ns, ns));
    if (mayHaveOwnWrite) return false;
    return (
      runs.filter(({ callNs, returnNs }) => !overlapsOther(callNs, returnNs)).length >= soloRunsMin
    );
  });
}

/** `http.graphql` adds the name of the field after the path. */
const graphQlRequest = /graphql|^POST \S+ \S+$/i;

function findingOf(runs: readonly PerformedAction[]): Finding {
  const { action, requests, index } = runs.at(-1)!;
  const summary =
    `${action} succeeds (${requests.at(-1)}), but writes nothing, so it was not tested. ` +
    `Check its login and its values, or add readOnly: ['${action}'] to the workload`;
  return {
    type: 'writes-nothing',
    title: action,
    ...gradeOf({ harm: 'none' }),
    summary,
    entries: [index],
  };
}
