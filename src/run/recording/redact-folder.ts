/**
 * Redacts secrets from a run's history and logs after the checkers have seen them unchanged. If the
 * verdict could depend on the redacted values, the folder is judged again, and the originals are
 * restored unless the outcome is the same. So `dsp check` agrees with the run, and a secret that
 * has to stay is reported.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { encodeEntry } from '../../core/history/codec.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { trafficOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { redactLogs } from '../../store/redact-logs.ts';
import { redactTraces } from '../../store/redact-traces.ts';
import { rewriteLines, type Rewritten } from '../../store/rewrite-lines.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import type { Definitions } from '../plan/definitions.ts';
import { redactHistoryAgain, redactPlanAgain } from './late-secrets.ts';
import {
  isSameOutcome,
  checkersMayReadUserData,
  mayHaveSecrets,
  operationsMayHoldUserData,
  quotesLogs,
  redactOperation,
  secretOptionWarnings,
} from './redaction.ts';
import { wholeRequestWarnings } from './whole-requests.ts';

export interface FolderRedaction {
  readonly folder: string;
  readonly plan: Plan;
  readonly definitions: Definitions;
  /** Called with a warning for each kind of secret that stays in the folder. */
  readonly warn: (line: string) => void;
}

/**
 * Judges the folder, redacts it, and returns the verdict. `judge` is called again after each
 * redaction that could change the verdict. If its first call rejects, the logs are redacted anyway.
 */
export async function judgeAndRedact(
  { folder, plan, definitions, warn }: FolderRedaction,
  judge: (isFirst: boolean) => Promise<VerdictFile>,
): Promise<VerdictFile> {
  if (!mayHaveSecrets(plan)) return judge(true);
  secretOptionWarnings(plan.options).forEach((line) => warn(line));
  wholeRequestWarnings(folder, plan).forEach((line) => warn(line));
  redactPlanAgain(folder, plan);
  const original = await judge(true).catch((error: unknown) => {
    for (const file of redactLogs(folder)) file.commit();
    if (plan.patterns) for (const file of redactTraces(folder)) file.commit();
    throw error;
  });
  const areValuesJudged = checkersMayReadUserData(plan, definitions);
  let verdict = original;
  const withSecrets = new Set<string>();
  /** Commits the redacted files if they leave the verdict as it is, and restores them otherwise. */
  const keepIfSame = async (
    description: string,
    files: readonly Rewritten[],
    areJudged = true,
  ): Promise<void> => {
    let isSame = files.length === 0 || !areJudged;
    try {
      if (isSame) return;
      const rejudged = await judge(false);
      isSame = isSameOutcome(original, rejudged);
      if (isSame) verdict = rejudged;
      else withSecrets.add(description);
    } finally {
      for (const file of files) file[isSame ? 'commit' : 'undo']();
    }
  };
  if (areValuesJudged) await keepIfSame(runFiles.history, redactResults(folder, warn));
  const areLogsJudged = areValuesJudged || quotesLogs(original);
  await keepIfSame("the nodes' logs", [...redactLogs(folder)], areLogsJudged);
  if (plan.patterns) await keepIfSame("the nodes' traces", [...redactTraces(folder)]);
  const hasUserData = operationsMayHoldUserData(plan, definitions) || trafficOf(plan) !== undefined;
  if (hasUserData && !withSecrets.has(runFiles.history))
    await keepIfSame(runFiles.history, redactHistoryAgain(folder));
  for (const description of withSecrets)
    warn(`secrets stay in ${description}, because the verdict depends on them`);
  return verdict;
}

/**
 * Redacts the results of clients' operations in the history. Returns the rewritten file, to be
 * committed or undone, or nothing if it is unchanged. Invocations keep their arguments, because a
 * replay needs them; secret ones only get a warning.
 */
function redactResults(folder: string, warn: FolderRedaction['warn']): Rewritten[] {
  const path = join(folder, runFiles.history);
  if (!existsSync(path)) return [];
  const withSecretArguments = new Set<string>();
  const rewritten = rewriteLines(path, (line) => {
    const isWholeEntry = line.startsWith('{"index"') && line.endsWith('\n');
    if (!isWholeEntry || isNumeric(line)) return line;
    const entry = JSON.parse(line) as Entry;
    const redacted = isClient(entry.process) ? encodeEntry(redactOperation(entry)) : line;
    if (redacted === line) return line;
    if (entry.type !== 'invoke') return redacted;
    withSecretArguments.add(entry.f);
    return line;
  });
  for (const name of withSecretArguments)
    warn(
      `the arguments of ${name} look secret, and histories and regression tests store arguments unredacted: add secrets in the client`,
    );
  return rewritten === undefined ? [] : [rewritten];
}

/**
 * Whether the line has no nested object, and no string after `"value":` except a final `node`. Most
 * entries are like that. They hold no secret, and need not be parsed.
 */
const isNumeric = (line: string): boolean =>
  /^[^{]*\{[^{]*"value":[^"]*(?:"node":"[^"]*"\})?\n$/.test(line);
