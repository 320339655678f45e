/**
 * Collects what the files of a folder say about the server in it. Runs nothing, and asks no
 * questions.
 */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Application, findApplication } from './application.ts';
import { ranked, surveyCompose, type ComposeSurvey } from './compose.ts';
import { dockerfileFindings, hasOnlyTools } from './dockerfile.ts';
import { serversOfManifests } from './drivers.ts';
import { namesInEnvFiles, portInEnvFiles } from './env-file.ts';
import { firstOf, type Findings, type Sourced } from './findings.ts';
import { type Api, surveyApi } from './openapi/api.ts';
import {
  dependenciesIn,
  isModulePackage,
  packageFindings,
  packageProblem,
} from './package-json.ts';
import { foldersUp, readProjectFile } from './project-files.ts';
import { type Host, thisHost } from './runtime.ts';
import { hasFixedPort, sourceFindings } from './source-file.ts';
import { serversOfDrivers, type StockServer } from './stock-servers.ts';

export interface Given {
  /** The path of the service's OpenAPI file. */
  readonly openapi?: string | undefined;
  /** The role that the user chose for clients. */
  readonly clients?: string | undefined;
  readonly host?: Host;
}

export interface Survey extends Pick<Given, 'clients'> {
  readonly host: Host;
  /** The name of the system, as a configuration may use it. */
  readonly name: string;
  readonly findings: Findings;
  readonly application: Application | undefined;
  readonly compose: ComposeSurvey | undefined;
  /** What its OpenAPI file describes. */
  readonly api: Api | undefined;
  /** `PORT` in its `.env`. */
  readonly envPort: Sourced<number> | undefined;
  readonly envNames: readonly string[];
  /** Why files could not be parsed. */
  readonly broken: readonly Sourced<string>[];
  /** Databases and brokers that are used here, each once. */
  readonly stock: readonly Sourced<StockServer>[];
  /** The packages that package.json lists. */
  readonly dependencies: readonly string[];
  /** A `.ts` in this folder is an ES module. */
  readonly isModule: boolean;
  /** dsp can be imported from here. */
  readonly hasDsp: boolean;
}

/** `taken` are names that no system of a user's may have. */
export function survey(folder: string, taken: readonly string[], given: Given = {}): Survey {
  const { openapi, clients, host = thisHost() } = given;
  const here = resolve(folder);
  const manifest = readProjectFile(join(here, 'package.json')) ?? '';
  const fromPackage = packageFindings(manifest, (file) => existsSync(join(here, file)));
  const name = systemName(fromPackage.name?.value ?? basename(here), taken);
  const dockerfile = readProjectFile(join(here, 'Dockerfile'));
  const { compose, problem } = surveyCompose(here, name);
  const program = fromPackage.program?.value;
  const code = program === undefined ? '' : (readProjectFile(join(here, program)) ?? '');
  const application = findApplication(here, compose !== undefined);
  const home = join(here, application?.folder ?? '.');
  const { port: envPort, problem: envProblem } = portInEnvFiles(home);
  const ignoresEnv = fromPackage.ports !== undefined || hasFixedPort(code);
  const described = surveyApi(
    here,
    openapi,
    clients ?? (compose && ranked(compose, 'own')[0]?.name),
  );
  const isFramework = application?.findings.command && !application.image.startsWith('node');
  const findings = firstOf([
    envPort === undefined || ignoresEnv ? {} : { ports: { ...envPort, value: [envPort.value] } },
    dockerfile === undefined || (isFramework && hasOnlyTools(dockerfile))
      ? {}
      : dockerfileFindings(dockerfile, name),
    application?.manifest === 'package.json' ? {} : (application?.findings ?? {}),
    fromPackage,
    program === undefined ? {} : sourceFindings(code, program),
  ]);
  const dependencies = dependenciesIn(manifest);
  const manifests = foldersUp(here).map((each) => readProjectFile(join(each, 'package.json')));
  return {
    host,
    clients,
    name,
    findings,
    application,
    compose,
    api: described.api,
    envPort,
    envNames: namesInEnvFiles(home),
    broken: [
      { from: 'package.json', value: packageProblem(manifest) },
      problem,
      envProblem,
      described.problem,
    ].filter((each): each is Sourced<string> => each?.value !== undefined),
    stock: onceEach([
      ...(compose?.stock ?? []),
      ...serversOfDrivers(dependencies),
      ...(isFramework ? serversOfManifests(here, application.folder) : []),
    ]),
    dependencies,
    isModule: isModulePackage(manifests.find((text) => text !== undefined) ?? ''),
    hasDsp: foldersUp(here).some((each) =>
      existsSync(join(each, 'node_modules', 'dsp-harness', 'package.json')),
    ),
  };
}

const onceEach = (all: readonly Sourced<StockServer>[]): readonly Sourced<StockServer>[] =>
  all.filter(({ value }, at) => all.findIndex((each) => each.value === value) === at);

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
