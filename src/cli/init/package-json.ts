/** What a package.json says about the server of its package: its name, and how it is started. */
import { messageOf } from '../../core/errors.ts';
import { strictJson } from '../../core/text/json-comments.ts';
import { found, portOf, type Findings } from './findings.ts';
import { lowerCaseFields } from './project-files.ts';

/** Whether a `.ts` beside it is an ES module; where it says nothing, `.mts` is safe. */
export const isModulePackage = (text: string): boolean => fieldsOf(text)['type'] === 'module';

/**
 * No findings for invalid JSON. `exists` is needed because `npm init`
 * names a main file that may not exist.
 */
export function packageFindings(text: string, exists: (file: string) => boolean): Findings {
  const { name, scripts, main } = fieldsOf(text);
  const script = textOf(lowerCaseFields(scripts)['start']);
  const file = textOf(main);
  const named = file !== undefined && exists(file) ? file : undefined;
  const started = named ?? usualFiles.find(exists);
  const mainCommand = started === undefined ? undefined : ['node', started];
  const command = script === undefined ? mainCommand : commandOf(script);
  const source = named === undefined ? 'its name' : 'package.json (main)';
  const port = script === undefined ? undefined : portIn(script);
  const program = script?.match(/[\w./-]+\.[cm]?[jt]s\b/g)?.find(exists) ?? started;
  return {
    ...found('name', textOf(name), 'package.json'),
    ...found('command', command, script === undefined ? source : 'package.json (start)'),
    ...found('program', program, 'package.json'),
    ...found('ports', port === undefined ? [] : [port], 'package.json (start)'),
  };
}

/** The usual names of a server's first file. */
const usualFiles = ['server', 'app', 'index', 'src/server', 'src/app', 'src/index'].flatMap(
  (name) => ['js', 'mjs', 'cjs', 'ts', 'mts'].map((ending) => `${name}.${ending}`),
);

/** A script that only a shell understands is left to npm. */
const commandOf = (script: string): readonly string[] =>
  /^[\w./@:=,+-]+( +[\w./@:=,+-]+)*$/.test(script) && !/^\w+=/.test(script)
    ? script.split(/ +/)
    : ['npm', 'run', '--silent', 'start'];

/** `--port 8080`, `-p 8080`, `PORT=8080`. */
const portIn = (script: string): number | undefined =>
  portOf(/(?:--port[ =]|-p |\bPORT=)(\d+)\b/.exec(script)?.[1] ?? '');

export const scriptsIn = (text: string): ReadonlyMap<string, string> =>
  new Map(
    Object.entries({ ...(fieldsOf(text)['scripts'] as object) }).map(([name, script]) => [
      name,
      textOf(script) ?? '',
    ]),
  );

/** The packages that it depends on. */
export const dependenciesIn = (text: string): readonly string[] => {
  const { dependencies, devdependencies: devDependencies } = fieldsOf(text);
  return Object.keys({ ...(dependencies as object), ...(devDependencies as object) });
};

/** The name and version that it asks for, such as `['pnpm', '10.1.0']`; empty if it does not. */
export function packageManagerIn(text: string): readonly (string | undefined)[] {
  const { packagemanager: pinned, devengines: engines } = fieldsOf(text);
  const [wanted] = [lowerCaseFields(engines)['packagemanager']].flat();
  const { name, version } = lowerCaseFields(wanted);
  return textOf(pinned)?.split(/[@+]/) ?? (textOf(name) ? [textOf(name), textOf(version)] : []);
}

/** The patterns of the members' folders. Yarn and Bun also accept them as `packages`. */
export function workspacesIn(text: string): unknown {
  const { workspaces } = fieldsOf(text);
  return lowerCaseFields(workspaces)['packages'] ?? workspaces;
}

/** Why the text is not JSON, if it is not. */
export const packageProblem = (text: string): string | undefined => parsed(text).problem;

const fieldsOf = (text: string): Readonly<Record<string, unknown>> =>
  lowerCaseFields(parsed(text).value);

function parsed(text: string): { readonly value?: unknown; readonly problem?: string } {
  try {
    return { value: JSON.parse(strictJson(text).trim() || '{}') };
  } catch (thrown) {
    return { problem: messageOf(thrown).replaceAll(/\s+/g, ' ') };
  }
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
