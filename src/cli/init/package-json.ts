/** Reads a package.json: the server's name and start command, its scripts and its dependencies. */
import stripJsonComments from 'strip-json-comments';
import { messageOf } from '../../core/errors.ts';
import { detected, parsePortNumber, type DetectedFacts } from './detected-facts.ts';
import { lowerCaseFields } from './project-files.ts';

/** Whether `.ts` files in the package are ES modules. If not, a configuration needs `.mts`. */
export const isModulePackage = (text: string): boolean =>
  fieldsOfManifest(text)['type'] === 'module';

/**
 * The server's name, command, entry file and port, each with its source. The command is the `start`
 * script, or else Node.js with the entry file. Invalid JSON gives no findings. `exists` is needed
 * because `npm init` names a main file that may not exist.
 */
export function packageFindings(text: string, exists: (file: string) => boolean): DetectedFacts {
  const { name, scripts, main } = fieldsOfManifest(text);
  const script = textOf(lowerCaseFields(scripts)['start']);
  const file = textOf(main);
  const mainFile = file !== undefined && exists(file) ? file : undefined;
  const entryFile = mainFile ?? commonEntryFiles.find(exists);
  const mainCommand = entryFile === undefined ? undefined : ['node', entryFile];
  const command = script === undefined ? mainCommand : commandOf(script);
  const source = mainFile === undefined ? 'its name' : 'package.json (main)';
  const port = script === undefined ? undefined : portIn(script);
  // The first existing JavaScript or TypeScript file that the script names.
  const program = script?.match(/[\w./-]+\.[cm]?[jt]s\b/g)?.find(exists) ?? entryFile;
  return {
    ...detected('name', textOf(name), 'package.json'),
    ...detected('command', command, script === undefined ? source : 'package.json (start)'),
    ...detected('program', program, 'package.json'),
    ...detected('ports', port === undefined ? [] : [port], 'package.json (start)'),
  };
}

/** Common names of a server's entry file. */
const commonEntryFiles = ['server', 'app', 'index', 'src/server', 'src/app', 'src/index'].flatMap(
  (name) => ['js', 'mjs', 'cjs', 'ts', 'mts'].map((extension) => `${name}.${extension}`),
);

/**
 * Splits a simple script into arguments. A script that needs a shell, because it has special
 * characters or starts with `NAME=value`, is run through npm.
 */
const commandOf = (script: string): readonly string[] =>
  /^[\w./@:=,+-]+( +[\w./@:=,+-]+)*$/.test(script) && !/^\w+=/.test(script)
    ? script.split(/ +/)
    : ['npm', 'run', '--silent', 'start'];

/** `--port 8080`, `-p 8080`, `PORT=8080`. */
const portIn = (script: string): number | undefined =>
  parsePortNumber(/(?:--port[ =]|-p |\bPORT=)(\d+)\b/.exec(script)?.[1] ?? '');

export const scriptsIn = (text: string): ReadonlyMap<string, string> =>
  new Map(
    Object.entries({ ...(fieldsOfManifest(text)['scripts'] as object) }).map(([name, script]) => [
      name,
      textOf(script) ?? '',
    ]),
  );

/** The names of the package's dependencies and dev dependencies. */
export const dependenciesIn = (text: string): readonly string[] => {
  const { dependencies, devdependencies: devDependencies } = fieldsOfManifest(text);
  return Object.keys({ ...(dependencies as object), ...(devDependencies as object) });
};

/** The package manager that the package pins, such as `['pnpm', '10.1.0']`, or an empty list. */
export function packageManagerIn(text: string): readonly (string | undefined)[] {
  const { packagemanager: pinned, devengines: engines } = fieldsOfManifest(text);
  const [wanted] = [lowerCaseFields(engines)['packagemanager']].flat();
  const { name, version } = lowerCaseFields(wanted);
  return textOf(pinned)?.split(/[@+]/) ?? (textOf(name) ? [textOf(name), textOf(version)] : []);
}

/** The glob patterns of the workspace's members. Yarn and Bun also accept them as `packages`. */
export function workspacesIn(text: string): unknown {
  const { workspaces } = fieldsOfManifest(text);
  return lowerCaseFields(workspaces)['packages'] ?? workspaces;
}

/** The parse error of a package.json, if it has one. */
export const packageProblem = (text: string): string | undefined => parsed(text).problem;

/** The top-level fields, with their names in lower case, such as `devdependencies`. */
export const fieldsOfManifest = (text: string): Readonly<Record<string, unknown>> =>
  lowerCaseFields(parsed(text).value);

function parsed(text: string): { readonly value?: unknown; readonly problem?: string } {
  try {
    return { value: JSON.parse(stripJsonComments(text, { trailingCommas: true }).trim() || '{}') };
  } catch (thrown) {
    return { problem: messageOf(thrown).replaceAll(/\s+/g, ' ') };
  }
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
