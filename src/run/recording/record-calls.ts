/**
 * Records the calls of the actions that the findings of a simulated run are about. Following async
 * contexts and reading stacks is slow, so the run is repeated for it, and only after it has failed.
 */
import type { Plan } from '../../core/model/plan.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { actionTeller } from '../../judge/stories/actions/action-story.ts';
import { shownIds } from '../../judge/stories/actions/action.ts';
import { loadSource } from '../../judge/load-source.ts';
import { traceCalls } from '../../simulator/nodejs/calls/trace-calls.ts';
import { writeCalls, writeStatements } from '../../store/simulated-record.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import { readWireLog } from '../../store/wire-log.ts';
import type { Definitions } from '../plan/definitions.ts';
import { budgetOf } from '../verdict/checker-specs.ts';
import { compareRuns, linesInFolder, linesOf } from './same-run.ts';
import { simulate } from '../simulate.ts';

/** Only findings about actions have a sequence diagram. */
const isAboutActions = ({ sequence }: Finding): boolean => sequence !== undefined;

const findingsMax = 20;
const callsMax = 5000;

/**
 * Writes `calls.json` and `statements.json`, and uses them to explain the verdict's findings. If
 * the replay diverges, nothing is written and the verdict is unchanged.
 */
export async function withCalls(
  verdict: VerdictFile,
  folder: string,
  plan: Plan,
  { definitions, signal }: { readonly definitions: Definitions; readonly signal: AbortSignal },
): Promise<VerdictFile> {
  const findings = verdict.findings.filter(isAboutActions).slice(0, findingsMax);
  if (findings.length === 0) return verdict;
  const input = await loadSource({ kind: 'run', folder }, budgetOf(plan).memoryBytesMax);
  const ids = findings.flatMap(shownIds);
  const traced = await traceCalls(ids, (useClock) =>
    simulate(plan, definitions, { signal, useClock }),
  );
  if (!compareRuns(linesInFolder(folder), linesOf(traced.result)).same) return verdict;
  const calls = traced.calls.slice(0, callsMax);
  writeCalls(folder, calls);
  const statements = traced.statements.slice(0, callsMax);
  writeStatements(folder, statements);
  const explain = actionTeller({ ...input, wire: readWireLog(folder) });
  const explained = (finding: Finding): Finding =>
    (isAboutActions(finding) ? explain(finding) : undefined) ?? finding;
  return {
    ...verdict,
    findings: verdict.findings.map(explained),
    checks: verdict.checks.map((check) => ({ ...check, findings: check.findings.map(explained) })),
  };
}
