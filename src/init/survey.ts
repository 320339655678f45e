/**
 * Collects what the files of a folder say about the server in it. Runs nothing, and asks no
 * questions.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { surveyCompose, type ComposeSurvey } from './compose.ts';
import { dockerfileFindings } from './dockerfile.ts';
import { firstOf, type Findings, type Found } from './findings.ts';
import {
  dependenciesIn,
  isModulePackage,
  packageFindings,
  packageProblem,
} from './package-json.ts';
import { readProjectFile } from './project-files.ts';
import { sourceFindings } from './source-file.ts';
import { serversOfDrivers, type StockServer } from './stock-servers.ts';

export interface Survey {
  /** The name of the system, as a configuration may use it. */
  readonly name: string;
  readonly findings: Findings;
  readonly compose: ComposeSurvey | undefined;
  /** Why files could not be parsed. */
  readonly broken: readonly Found<string>[];
  /** Databases and brokers that are used here, each once. */
  readonly stock: readonly Found<StockServer>[];
  /** The packages that package.json lists. */
  readonly dependencies: readonly string[];
  /** A `.ts` in this folder is an ES module. */
  readonly isModule: boolean;
  /** dsp can be imported from here. */
  readonly hasDsp: boolean;
}

/** `taken` are names that no system of a user's may have. */
export function survey(folder: string, taken: readonly string[]): Survey {
  const here = resolve(folder);
  const manifest = readProjectFile(join(here, 'package.json')) ?? '';
  const fromPackage = packageFindings(manifest, (file) => existsSync(join(here, file)));
  const name = systemName(fromPackage.name?.value ?? basename(here), taken);
  const dockerfile = readProjectFile(join(here, 'Dockerfile'));
  const { compose, problem } = surveyCompose(here, name);
  const program = fromPackage.program?.value;
  const findings = firstOf([
    dockerfile === undefined ? {} : dockerfileFindings(dockerfile, name),
    fromPackage,
    program === undefined
      ? {}
      : sourceFindings(readProjectFile(join(here, program)) ?? '', program),
  ]);
  const dependencies = dependenciesIn(manifest);
  const manifests = foldersUpFrom(here).map((each) => readProjectFile(join(each, 'package.json')));
  return {
    name,
    findings,
    compose,
    broken: [{ from: 'package.json', value: packageProblem(manifest) }, problem].filter(
      (each): each is Found<string> => each?.value !== undefined,
    ),
    stock: onceEach([...(compose?.stock ?? []), ...serversOfDrivers(dependencies)]),
    dependencies,
    isModule: isModulePackage(manifests.find((text) => text !== undefined) ?? ''),
    hasDsp: foldersUpFrom(here).some((each) =>
      existsSync(join(each, 'node_modules', 'dsp-harness', 'package.json')),
    ),
  };
}

const onceEach = (all: readonly Found<StockServer>[]): readonly Found<StockServer>[] =>
  all.filter(({ value }, at) => all.findIndex((each) => each.value === value) === at);

/** As Node looks for packages and their kind. */
const foldersUpFrom = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersUpFrom(dirname(folder))];

/** `@acme/My KV` → `my-kv`. */
function systemName(text: string, taken: readonly string[]): string {
  const name = text
    .replace(/^@[^/]*\//, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, nameLengthMax)
    .replaceAll(/^-|-$/g, '');
  if (name === '') return 'my-server';
  return taken.includes(name) ? `my-${name}` : name;
}

const nameLengthMax = 30;
