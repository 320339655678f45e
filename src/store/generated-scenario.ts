/**
 * The `scenario.ts` that `dsp shrink` writes, and its data. dsp loads no code from a run's folder,
 * but a file that equals what dsp writes from validated data can do no more than that data.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { type ScenarioScript, scenarioSource, scriptFunctions } from '../causes/script.ts';
import { count, object, oneOf, readJson, stringList, text } from './read-json.ts';
import { runFiles } from './run-folder.ts';

const statement = z.union(
  [
    z.strictObject({ call: oneOf(...scriptFunctions), args: z.array(z.unknown()) }),
    z.strictObject({ leader: text, followers: stringList, role: text.optional() }),
  ],
  'a statement of a scenario',
);

const schema = object({ name: text, repeat: count, statements: z.array(statement, 'a list') });

export function writeGeneratedScenario(folder: string, script: ScenarioScript): void {
  writeFileSync(join(folder, runFiles.scenario), scenarioSource(script));
  writeFileSync(join(folder, runFiles.script), `${JSON.stringify(script)}\n`);
}

/** Its path; undefined if there is none, or it was edited. Throws if the data is damaged. */
export function generatedScenarioIn(folder: string): string | undefined {
  const path = join(folder, runFiles.scenario);
  const dataPath = join(folder, runFiles.script);
  if (!existsSync(path) || !existsSync(dataPath)) return undefined;
  const expected = scenarioSource(readJson(dataPath, schema));
  return readFileSync(path, 'utf8') === expected ? path : undefined;
}
