/**
 * Names the files of a run that hold whole requests. Redaction cannot promise to clean them: in
 * `"params": ["ann", "hunter2"]`, nothing says which value is a password.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { trafficOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { runFiles } from '../../store/run-folder.ts';

/** One line, or none if the folder has no such file. */
export function wholeRequestWarnings(folder: string, plan: Plan): string[] {
  const withScript = trafficOf(plan)?.script === undefined ? [] : [runFiles.plan, runFiles.test];
  const files = [runFiles.requests, ...withScript].filter((name) => existsSync(join(folder, name)));
  if (files.length === 0) return [];
  const names = new Intl.ListFormat('en-GB').format(files);
  return [
    `the whole requests in this run's ${names} may hold secrets that dsp cannot recognise: read them before you share the folder`,
  ];
}
