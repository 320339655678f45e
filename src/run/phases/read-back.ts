/** Reads the varied settings of a run back from its servers, which may have ignored them. */
import { ignoredText, type SettingReadBack, settingsReadBack } from '../../core/model/read-back.ts';
import { readNodeLogs } from '../../store/node-logs.ts';
import type { ActiveRun } from './active-run.ts';

/** Empty if the run sets none, or its system cannot check any. */
export async function readSettingsBack(run: ActiveRun): Promise<SettingReadBack[]> {
  const { plan, resolved, cluster, runFolder } = run;
  const { system } = resolved;
  const nodes = cluster.clientAddresses;
  if (system.checkSetting === undefined || nodes === undefined) return [];

  function* logOf(node: string): Generator<string, void> {
    for (const log of readNodeLogs(runFolder)) if (log.node === node) yield* log.lines;
  }

  const results: SettingReadBack[] = [];
  for (const [option, name] of Object.entries(system.passedAs ?? {})) {
    const value = plan.options[option];
    if (value === undefined) continue;
    const check = await system.checkSetting(nodes, { name, value }, logOf);
    results.push({ ...check, option: `${option}=${value}` });
  }
  return results;
}

/** Marks the results in the history, and warns of each setting that a server ignores. */
export async function recordSettings(run: ActiveRun): Promise<void> {
  const results = await readSettingsBack(run);
  if (results.length > 0) run.interpreter.note(settingsReadBack, results);
  for (const result of results)
    if (result.outcome === 'ignored')
      run.warn?.(`warning: ${ignoredText(result.option, result.evidence)}`);
}
