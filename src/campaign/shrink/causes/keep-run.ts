/** Copies a candidate's run to the results. Running it once more there might not fail. */
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ScenarioScript } from '../../../causes/script.ts';
import { scenarioFileOf } from '../../../core/model/scenarios.ts';
import { quoted } from '../../../core/text/shell-quoting.ts';
import { writeGeneratedScenario } from '../../../store/generated-scenario.ts';
import { readHistory } from '../../../store/read-history.ts';
import { readPlan, readVerdict } from '../../../store/read-run.ts';
import { createRunFolder, runFiles, writeVerdict } from '../../../store/run-folder.ts';
import { isFindingOf, type TargetFailure } from '../same-failure.ts';

/** Returns the new folder. With `script`, its plan and its commands name its `scenario.ts`. */
export function keepRun(
  from: string,
  outFolder: string,
  script: ScenarioScript | undefined,
): string {
  const plan = readPlan(from);
  const folder = createRunFolder(outFolder, plan, new Date(readHistory(from).header.startedAt));
  cpSync(from, folder, { recursive: true, verbatimSymlinks: true });
  const moves = new Map([[from, folder]]);
  if (script !== undefined) {
    writeGeneratedScenario(folder, script);
    moves.set(scenarioFileOf(plan)!, join(folder, runFiles.scenario));
  }
  const moved = (_key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    let text = value;
    for (const [old, path] of moves) text = text.replaceAll(quoted(old), () => quoted(path));
    return moves.get(value) ?? text;
  };
  for (const name of globSync('{,clusters/*/}*{plan,verdict}*.json', { cwd: folder })) {
    const content: unknown = JSON.parse(readFileSync(join(folder, name), 'utf8'), moved);
    writeFileSync(join(folder, name), `${JSON.stringify(content, null, 2)}\n`);
  }
  return folder;
}

/** Puts the failure in the run's headline, unless a more severe one is there. */
export function leadWithFailure(folder: string, failure: TargetFailure): void {
  const verdict = readVerdict(folder);
  const { kind, findings } = verdict;
  const first = findings.find((each) => each.kind === kind && isFindingOf(failure, each));
  if (first === undefined || first === findings[0]) return;
  const others = findings.filter((each) => each !== first);
  writeVerdict(folder, { ...verdict, summary: first.summary, findings: [first, ...others] });
}
