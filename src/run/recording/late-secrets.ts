/**
 * Hides secrets in what was written before dsp recognised them. A test command's argument, or a
 * value in an early result, may turn out to be a password only when a later request sends it.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Entry } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { trafficOf } from '../../core/model/mode-traits.ts';
import { redactor } from '../../redaction/current.ts';
import { identifierFields } from '../../redaction/records.ts';
import { rewriteLines, type Rewritten } from '../../store/rewrite-lines.ts';
import { runFiles, writePlan } from '../../store/run-folder.ts';

/** Comes before the verdict, whose commands are made from the stored plan. */
export function redactPlanAgain(folder: string, plan: Plan): void {
  if (trafficOf(plan)?.command !== undefined) writePlan(folder, plan);
}

/** Returns the rewritten history, to be committed or undone, or nothing if it is unchanged. */
export function redactHistoryAgain(folder: string): Rewritten[] {
  const path = join(folder, runFiles.history);
  const rewritten = existsSync(path) ? rewriteLines(path, redactEntry) : undefined;
  return rewritten === undefined ? [] : [rewritten];
}

function redactEntry(line: string): string {
  // Only an exploration's marks quote the traffic between nodes.
  const quotesTraffic = line.includes('"f":"explore-');
  const hide = (text: string): string =>
    quotesTraffic ? redactor().allKnownValues(text) : redactor().knownValues(text);
  if (!line.startsWith('{"index"') || !line.endsWith('\n') || hide(line) === line) return line;
  const entry = JSON.parse(line) as Entry;
  // A replay needs invocations as they are.
  if (entry.type === 'invoke') return line;
  const redacted = JSON.stringify(entry, (name, value: unknown) =>
    typeof value === 'string' && !identifierFields.test(name) ? hide(value) : value,
  );
  return `${redacted}\n`;
}
