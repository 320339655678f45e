/**
 * Checks trace files against a pattern's invariant, for `dsp check`. They may come from any system.
 */
import { existsSync } from 'node:fs';
import { makeChecker } from '../../checkers/registry.ts';
import { invariantCheckers } from '../../checkers/invariants.ts';
import { dataError, DspError } from '../core/errors.ts';
import type { Budget } from '../core/seams/checker.ts';
import { errorRow, type CheckRow } from '../judge/check-files.ts';
import { readTraceFiles } from '../store/traces.ts';

/** Whether the name is that of a pattern's invariant, which checks traces instead of a history. */
export const judgesTraces = (checker: string | undefined): checker is string =>
  invariantCheckers.some(({ name }) => name === checker);

/** Returns one row for all files together. Each file has the events of one node. */
export async function checkTraces(
  files: readonly string[],
  checker: string,
  budget: Budget,
): Promise<CheckRow> {
  const file = files.join(' ');
  // Every checker takes a history, but an invariant reads only the trace, so it gets an empty one.
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, entries: [], torn: false };
  const startMs = performance.now();
  try {
    const missing = files.find((path) => !existsSync(path));
    if (missing !== undefined) throw dataError(`${missing}: no such file`);
    const trace = readTraceFiles(files.map((path) => ({ path, name: path })));
    const result = await makeChecker({ checker }).check({ history, trace, nodes: [] }, budget);
    const { verdict, summary, findings } = result;
    const checkMs = Math.round(performance.now() - startMs);
    return { file, ...verdict, summary, findings, operations: 0, problems: 0, checkMs };
  } catch (thrown) {
    if (!(thrown instanceof DspError) || thrown.code !== 'data') throw thrown;
    return errorRow(file, thrown);
  }
}
