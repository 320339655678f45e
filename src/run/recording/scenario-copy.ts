/** Keeps the scenario of a run in its folder, so that the report can show it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../../core/model/plan.ts';
import { scenarioFileOf } from '../../core/model/scenarios.ts';
import { redactor } from '../../redaction/current.ts';
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';

export function copyScenario(folder: string, plan: Plan, { sweep }: ResolvedPlan): void {
  if (sweep?.isOneScenario !== true) return;
  const file = scenarioFileOf(plan);
  const source = file === undefined ? moduleOf(sweep.scenarios![0]!) : readFileSync(file, 'utf8');
  writeFileSync(join(folder, runFiles.scenario), redactor().text(source));
}

/** It runs as a file of its own, unless the script uses something from around it. */
function moduleOf(scenario: ScenarioDefinition): string {
  const members = Object.entries(scenario).map(([name, value]: [string, unknown]) => {
    const source = typeof value === 'function' ? value.toString() : JSON.stringify(value);
    const isMethod = /^(?:async\s+)?run\s*\(/.test(source);
    return isMethod ? `  ${source},` : `  ${name}: ${source},`;
  });
  const head = "import { defineScenario } from 'dsp-harness';";
  return `${head}\n\nexport default defineScenario({\n${members.join('\n')}\n});\n`;
}
