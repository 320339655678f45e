/**
 * The redactor of the current run. Secrets turn up far from where output is written, in a node's
 * environment or an action's request, so it belongs to the process. It outlives its run, whose
 * result is printed afterwards. Runs that overlap share one.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { Redactor } from './redactor.ts';

let current = new Redactor();
let runs = 0;

export const redactor = (): Redactor => current;

/** A new redactor for each run keeps its placeholders reproducible, and memory bounded. */
export function redactionScope(): Disposable {
  if (runs++ === 0) current = new Redactor();
  return { [Symbol.dispose]: () => void runs-- };
}

/** Adds the secrets of the shell, and of the `.env` that a program in each folder may load. */
export function addEnvironment(folders: readonly string[], to: Redactor = current): void {
  to.addPublic(folders.flatMap((folder) => folder.split('/')));
  to.addVariables(process.env, 'shell');
  for (const folder of new Set(folders))
    for (const name of ['.env', '.env.local', '.env.development', '.env.test'])
      to.addVariables(variablesIn(join(folder, name)), 'project');
}

function variablesIn(path: string): NodeJS.Dict<string> {
  try {
    // Password managers mount a pipe here, which would block.
    return statSync(path, { throwIfNoEntry: false })?.isFile()
      ? parseEnv(readFileSync(path, 'utf8'))
      : {};
  } catch {
    // The nodes cannot read it either.
    return {};
  }
}
