/** Copies the example of a stock server into a folder; never overwrites a file. */
import {
  constants,
  copyFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError, messageOf, usageError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { readExample, readExamples, type ExampleFinding } from './examples.ts';
import { stockServerNames, stockServers } from './stock-servers.ts';
import { alreadyExists, newConfigPath } from './write-config.ts';

export interface WrittenExample {
  readonly paths: readonly string[];
  /** The first failure that the example demonstrates. */
  readonly finding: ExampleFinding;
  /** The packages that its configuration imports besides dsp, as `name@version`. */
  readonly packages: readonly string[];
}

/** Resolves `--server`, the name of a server, image or example, to the example's folder name. */
export function exampleNamed(name: string, examples: URL): string {
  const known = stockServers.find(({ images }) => images.includes(name.toLowerCase()))?.example;
  const folders = [...readExamples(examples).keys()];
  if (known !== undefined) return known;
  if (folders.includes(name)) return name;
  const others = folders.filter(
    (folder) => !stockServers.some(({ example }) => example === folder),
  );
  const names = [...stockServerNames, ...others];
  throw usageError(`--server: there is no example for "${name}"`, nearestHint(name, names));
}

/** Files of the example that are not part of its configuration, and are not copied. */
const leftOut = /^(\..*|README\.md|package.*\.json|findings\.json|node_modules|results)$/;

export function writeExample(folder: string, isModule: boolean, example: URL): WrittenExample {
  const config = newConfigPath(folder, isModule);
  const files = readdirSync(example)
    .filter((name) => !leftOut.test(name))
    .map((name) => ({
      from: new URL(name, example),
      to: name === 'dsp.config.ts' ? config : join(folder, name),
    }));
  const existing = files.find(({ to }) => existsSync(to));
  if (existing !== undefined) throw alreadyExists(existing.to, 'run dsp init in an empty folder');
  for (const { from, to } of files) {
    try {
      if (to === config) writeFileSync(to, withSweep(readFileSync(from, 'utf8')), { flag: 'wx' });
      else copyFileSync(from, to, constants.COPYFILE_EXCL);
    } catch (cause) {
      throw environmentError(`${to} cannot be written: ${messageOf(cause)}`, undefined, cause);
    }
  }
  return {
    paths: files.map(({ to }) => to),
    finding: readExample(example)[0]!,
    packages: packagesOf(fileURLToPath(new URL('package.json', example))),
  };
}

/** Selects the sweep. The configuration is the last statement of every example. */
const withSweep = (config: string): string =>
  config.replace(/\}\);\s*$/, "  nemesis: ['sweep'],\n});\n");

function packagesOf(manifest: string): readonly string[] {
  const { dependencies = {}, devDependencies = {} } = JSON.parse(
    readFileSync(manifest, 'utf8'),
  ) as Readonly<Record<string, Readonly<Record<string, string>>>>;
  return Object.entries({ ...dependencies, ...devDependencies })
    .filter(([name]) => name !== 'dsp-harness')
    .map(([name, version]) => `${name}@${version}`);
}
