/** Collects the settings from which a test command may take the address of a database. */
import { join } from 'node:path';
import { fields } from '../../core/data/fields.ts';
import type { Invocation } from '../../core/host/confinement.ts';
import { readText } from '../../core/text/decode-text.ts';
import { envFilesIn, type VariableSource } from '../user-databases/env-files.ts';

export interface TestSettings extends VariableSource {
  /** They are part of a command, so the shell cannot override them. */
  readonly isWritten?: true;
}

/** Test runners select these modes themselves. Laravel's is `testing`. */
const testModes = ['test', 'testing'];

export function testSettingsOf({
  command,
  environment,
  workingFolder = '.',
}: Invocation): readonly TestSettings[] {
  const line = command.join(' ');
  const scripts = packageScriptsOf(line, workingFolder);
  const lines = [line, ...scripts.values()];
  const environments = [
    environment,
    ...Array.from(testModes, (NODE_ENV) => ({ ...environment, NODE_ENV })),
  ];
  const files = environments.flatMap((each) => envFilesIn(workingFolder, each, lines));
  return [
    ...inCommand('its command', line),
    ...scripts.entries().flatMap(([name, script]) => inCommand(`the script ${name}`, script)),
    { name: 'the shell', variables: environment },
    ...files.map(({ name, variables }) => {
      const loaded = Object.entries(variables).filter(([key]) => environment[key] === undefined);
      return { name, variables: Object.fromEntries(loaded) };
    }),
  ];
}

/** Assignments such as `PGHOST=localhost`, and URLs anywhere in the line. */
function inCommand(name: string, line: string): readonly TestSettings[] {
  const assignments = line.matchAll(/(?<![^\s;&(])([A-Z_][A-Z\d_]*)=["']?([^\s"';]*)/g);
  const variables = Object.fromEntries(assignments.map(([, key, value]) => [key!, value]));
  return [
    { name, variables, isWritten: true },
    { name, variables: { '': line }, isWritten: true },
  ];
}

/** The scripts of `package.json` that the line runs, directly or through others, by name. */
function packageScriptsOf(line: string, folder: string): ReadonlyMap<string, string> {
  const all = readScripts(folder);
  const found = new Map<string, string>();
  // The set grows during the loop.
  const lines = new Set([line]);
  for (const each of lines) {
    const called = [...each.matchAll(scriptCall)].map(([, name]) => name!);
    for (const name of called.flatMap((main) => [`pre${main}`, main, `post${main}`])) {
      const script = all[name];
      if (typeof script !== 'string') continue;
      found.set(name, script);
      lines.add(script);
    }
  }
  return found;
}

const scriptCall = /\b(?:npm|pnpm|yarn|bun|node --run)(?: +(?:run|run-script|-\S+))* +([\w:.-]+)/g;

function readScripts(folder: string): Readonly<Record<string, unknown>> {
  try {
    return fields(fields(JSON.parse(readText(join(folder, 'package.json'))))['scripts']);
  } catch {
    // The package manager cannot run them either.
    return {};
  }
}
