/**
 * Collects everything that a folder's files reveal about the server in it. The rest of `dsp init`
 * works from this survey. It executes nothing and never prompts.
 */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Application, findApplication } from './application.ts';
import { rankedRoles, surveyCompose, type ComposeSurvey } from './compose.ts';
import { dockerfileFindings, hasOnlyTools } from './dockerfile.ts';
import { serversOfManifests } from './drivers.ts';
import { namesInEnvFiles, portInEnvFiles } from './env-file.ts';
import { mergeFacts, type DetectedFacts, type Sourced } from './detected-facts.ts';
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

/** What the user specified, by flags or at the prompt. */
export interface InitOptions {
  /** The path of the service's OpenAPI file. */
  readonly openapi?: string | undefined;
  /** The role that the user chose for clients. */
  readonly clients?: string | undefined;
  readonly host?: Host;
}

export interface ProjectSurvey extends Pick<InitOptions, 'clients'> {
  readonly host: Host;
  /** The name of the system, as a configuration may use it. */
  readonly name: string;
  readonly findings: DetectedFacts;
  readonly application: Application | undefined;
  readonly compose: ComposeSurvey | undefined;
  /** The workload generated from the project's OpenAPI file. */
  readonly api: Api | undefined;
  /** `PORT` in the project's `.env`. */
  readonly envPort: Sourced<number> | undefined;
  readonly envNames: readonly string[];
  /** Why files could not be parsed. */
  readonly parseErrors: readonly Sourced<string>[];
  /** The databases and brokers that the project uses, without duplicates. */
  readonly stock: readonly Sourced<StockServer>[];
  /** The packages that package.json lists. */
  readonly dependencies: readonly string[];
  /** A `.ts` in this folder is an ES module. */
  readonly isModule: boolean;
  /** dsp can be imported from here. */
  readonly hasDsp: boolean;
}

/** `reservedNames` are names that the user's system must not have. */
export function surveyProject(
  folder: string,
  reservedNames: readonly string[],
  options: InitOptions = {},
): ProjectSurvey {
  const { openapi, clients, host = thisHost() } = options;
  const root = resolve(folder);
  const manifest = readProjectFile(join(root, 'package.json')) ?? '';
  const fromPackage = packageFindings(manifest, (file) => existsSync(join(root, file)));
  const name = systemName(fromPackage.name?.value ?? basename(root), reservedNames);
  const dockerfile = readProjectFile(join(root, 'Dockerfile'));
  const { compose, problem } = surveyCompose(root, name);
  const program = fromPackage.program?.value;
  const code = program === undefined ? '' : (readProjectFile(join(root, program)) ?? '');
  const application = findApplication(root, compose !== undefined);
  const applicationFolder = join(root, application?.folder ?? '.');
  const { port: envPort, problem: envProblem } = portInEnvFiles(applicationFolder);
  // `PORT` in an env file has no effect if the start script or the code fixes the port.
  const ignoresEnv = fromPackage.ports !== undefined || hasFixedPort(code);
  // Among several OpenAPI files, prefer one in the folder of the service that clients use.
  const apiSurvey = surveyApi(
    root,
    openapi,
    clients ?? (compose && rankedRoles(compose, 'own')[0]?.name),
  );
  const isOtherThanNode = application?.findings.command && !application.image.startsWith('node');
  // For each field the first source wins: the env file, the Dockerfile, the framework's defaults,
  // package.json, and the entry file's code.
  const findings = mergeFacts([
    envPort === undefined || ignoresEnv ? {} : { ports: { ...envPort, value: [envPort.value] } },
    dockerfile === undefined || (isOtherThanNode && hasOnlyTools(dockerfile))
      ? {}
      : dockerfileFindings(dockerfile, name),
    application?.manifest === 'package.json' ? {} : (application?.findings ?? {}),
    fromPackage,
    program === undefined ? {} : sourceFindings(code, program),
  ]);
  const dependencies = dependenciesIn(manifest);
  // The nearest package.json, here or above, decides whether `.ts` files are ES modules.
  const manifests = foldersUp(root).map((each) => readProjectFile(join(each, 'package.json')));
  return {
    host,
    clients,
    name,
    findings,
    application,
    compose,
    api: apiSurvey.api,
    envPort,
    envNames: namesInEnvFiles(applicationFolder),
    parseErrors: [
      { from: 'package.json', value: packageProblem(manifest) },
      problem,
      envProblem,
      apiSurvey.problem,
    ].filter((each): each is Sourced<string> => each?.value !== undefined),
    stock: uniqueServers([
      ...(compose?.stock ?? []),
      ...serversOfDrivers(dependencies),
      ...(isOtherThanNode ? serversOfManifests(root, application.folder) : []),
    ]),
    dependencies,
    isModule: isModulePackage(manifests.find((text) => text !== undefined) ?? ''),
    hasDsp: foldersUp(root).some((each) =>
      existsSync(join(each, 'node_modules', 'dsp-harness', 'package.json')),
    ),
  };
}

const uniqueServers = (all: readonly Sourced<StockServer>[]): readonly Sourced<StockServer>[] =>
  all.filter(({ value }, index) => all.findIndex((each) => each.value === value) === index);

/** `@acme/My KV` → `my-kv`. */
function systemName(text: string, reservedNames: readonly string[]): string {
  const name = text
    .replace(/^@[^/]*\//, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, nameLengthMax)
    .replaceAll(/^-|-$/g, '');
  if (name === '') return 'my-server';
  return reservedNames.includes(name) ? `my-${name}` : name;
}

const nameLengthMax = 30;
