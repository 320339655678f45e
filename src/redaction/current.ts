/**
 * Holds the redactor of the current run. It is global to the process, because secrets appear far
 * from where output is written, such as in a node's environment or an action's request. It outlives
 * its run, whose result is printed afterwards. Runs that overlap share one redactor.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { readText } from '../core/text/decode-text.ts';
import { Redactor } from './redactor.ts';

let current = new Redactor();
let activeRuns = 0;

export const redactor = (): Redactor => current;

/**
 * Starts a new redactor unless a run is active. That keeps placeholders reproducible. It also
 * bounds memory.
 */
export function redactionScope(): Disposable {
  if (activeRuns++ === 0) current = new Redactor();
  return { [Symbol.dispose]: () => void activeRuns-- };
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
    // A password manager may mount a pipe at this path, and reading that would block.
    return statSync(path, { throwIfNoEntry: false })?.isFile() ? parseEnv(readText(path)) : {};
  } catch {
    // An unreadable file has no secrets that could leak, since the nodes cannot read it either.
    return {};
  }
}
