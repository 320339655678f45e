/**
 * Collects everything that a folder's files reveal about the server in it. The rest of `dsp init`
 * works from this survey. It executes nothing and never prompts.
 */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { ObservedStart } from '../../core/model/observed-start.ts';
import { present } from '../../core/data/present.ts';
import type { StockServer } from '../../core/products/product.ts';
import { findApplication, type Application } from './application.ts';
import { rankedRoles, surveyCompose, type ComposeSurvey } from './compose.ts';
import { mergeFacts, type DetectedFacts, type Sourced } from './detected-facts.ts';
import { dockerfileFindings, hasOnlyTools } from './dockerfile.ts';
import { namesInEnvFiles, portInEnvFiles } from './env-file.ts';
import { clusterSigns, hasConsensusCode } from './kind/cluster-signs.ts';
import { type Evidence, kindShownBy, type ProjectKind } from './kind/evidence.ts';
import { type OwnProduct, ownProductOf } from './kind/own-product.ts';
import { httpServerIn, serviceSigns } from './kind/service-signs.ts';
import { kindStatedIn } from './kind/stated-kind.ts';
import { surveyApi, type Api } from './openapi/api.ts';
import {
  dependenciesIn,
  isModulePackage,
  packageFindings,
  packageProblem,
} from './package-json.ts';
import { foldersUp, readProjectFile } from './project-files.ts';
import { ProjectTree } from './project-tree.ts';
import { thisHost, type Host } from './runtime.ts';
import { hasFixedPort, sourceFindings } from './source-file.ts';
import { withStartCommand } from './start-commands.ts';
import { serverOfImage, serversOfDrivers } from './stock-servers.ts';
import { needsSqlServer, surveyStores, type StoreSurvey } from './stores.ts';
import { httpPortOf } from './target.ts';
import { noTraffic, surveyTraffic, type TrafficSurvey } from './traffic/survey.ts';

/** What the user specified, by flags or at the prompt. */
export interface InitOptions {
  readonly kind?: ProjectKind | undefined;
  /** The path of the service's OpenAPI file. */
  readonly openapi?: string | undefined;
  /** The role that the user chose for clients. */
  readonly clients?: string | undefined;
  /** The Compose file or the Procfile to use, relative to the project's folder. */
  readonly compose?: string | undefined;
  readonly procfile?: string | undefined;
  /** The kind of client, for a project that is to be drafted as a cluster. */
  readonly client?: string | undefined;
  /** The command line of the load, likewise. */
  readonly load?: string | undefined;
  /** What the project's start script was seen to do. */
  readonly observed?: ObservedStart | undefined;
  readonly host?: Host;
}

export interface ProjectSurvey extends Pick<InitOptions, 'clients'> {
  readonly host: Host;
  readonly tree: ProjectTree;
  /** The name of the system, as a configuration may use it. */
  readonly name: string;
  readonly findings: DetectedFacts;
  readonly application: Application | undefined;
  /** Undefined if the user has not said it, and the evidence does not show it. */
  readonly kind: ProjectKind | undefined;
  readonly evidence: Evidence;
  /** The well-known server that the project builds. */
  readonly product: OwnProduct | undefined;
  /** Its code serves HTTP or needs an SQL server, and it is not known to be a cluster. */
  readonly isWeb: boolean;
  /** The project's own code has a consensus algorithm. */
  readonly hasConsensus: boolean;
  readonly storage: StoreSurvey;
  readonly traffic: TrafficSurvey;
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
  const statedKind = kindStatedIn(options);
  const root = resolve(folder);
  const manifest = readProjectFile(join(root, 'package.json')) ?? '';
  const fromPackage = packageFindings(manifest, (file) => existsSync(join(root, file)));
  const name = systemName(fromPackage.name?.value ?? basename(root), reservedNames);
  const tree = new ProjectTree(root);
  const { compose, problem } = surveyCompose(tree, name, options.compose);
  // Among several OpenAPI files, prefer one in the folder of the service that clients use.
  const apiSurvey = surveyApi(
    root,
    openapi,
    clients ?? (compose && rankedRoles(compose, 'own')[0]?.name),
  );
  const { application, storage, ...nature } = surveyApplication(tree, compose, {
    name,
    statedKind,
    packageStart: fromPackage.command && (fromPackage.program?.value ?? 'package.json'),
    apiFile: apiSurvey.api?.file,
  });
  const api = nature.kind === 'cluster' ? undefined : apiSurvey.api;
  const applicationFolder = join(root, application?.folder ?? '.');
  const { port: envPort, problem: envProblem } = portInEnvFiles(applicationFolder);
  const findings = findingsOf(root, name, application, fromPackage, envPort);
  const isServer = nature.kind === 'service' || nature.isWeb;
  const port =
    (compose && rankedRoles(compose, 'own')[0]?.port) ?? httpPortOf(findings.ports?.value ?? []);
  const dependencies = dependenciesIn(manifest);
  // The nearest package.json, here or above, decides whether `.ts` files are ES modules.
  const manifests = foldersUp(root).map((each) => readProjectFile(join(each, 'package.json')));
  return {
    host,
    tree,
    clients,
    name,
    findings,
    application,
    ...nature,
    hasConsensus: hasConsensusCode(tree),
    storage,
    traffic:
      isServer || compose || findings.image
        ? surveyTraffic(tree, { folder: application?.folder ?? '.', port })
        : noTraffic,
    compose,
    api,
    envPort,
    envNames: [...namesInEnvFiles(applicationFolder), ...storage.variables],
    parseErrors: [
      { from: 'package.json', value: packageProblem(manifest) },
      problem,
      envProblem,
      apiSurvey.problem,
    ].filter((each): each is Sourced<string> => each?.value !== undefined),
    stock: uniqueServers([
      ...(compose?.stock ?? []),
      ...(isServer ? serversOfStores(storage) : []),
      ...serversOfDrivers(dependencies),
    ]),
    dependencies,
    isModule: isModulePackage(manifests.find((text) => text !== undefined) ?? ''),
    hasDsp: foldersUp(root).some((each) =>
      existsSync(join(each, 'node_modules', 'dsp-harness', 'package.json')),
    ),
  };
}

interface KnownFacts {
  readonly name: string;
  readonly statedKind: ProjectKind | undefined;
  /** The file that shows how the root's package starts. */
  readonly packageStart: string | undefined;
  readonly apiFile: string | undefined;
}

/** The application, its databases, and what kind of project they belong to. */
function surveyApplication(
  tree: ProjectTree,
  compose: ComposeSurvey | undefined,
  { name, statedKind, packageStart, apiFile }: KnownFacts,
): Pick<ProjectSurvey, 'application' | 'storage' | 'kind' | 'evidence' | 'product' | 'isWeb'> {
  const found = findApplication(tree, {
    hasCompose: compose !== undefined,
    isComposed: compose?.roles.some(({ kind }) => kind === 'own') ?? false,
  });
  const started = found && withStartCommand(tree, found);
  const storage = surveyStores(tree, found?.folder ?? '.');
  const httpServer = httpServerIn(tree) ?? storage.packagedServer;
  // Every compiled program has a `main`, so that shows nothing.
  const frameworkStart = started?.build === undefined ? started?.findings.command?.from : undefined;
  const product = ownProductOf(tree, name);
  const evidence = {
    service: serviceSigns({
      startFile: started === undefined ? packageStart : frameworkStart,
      httpFile: httpServer ?? apiFile,
      storage,
      compose,
    }),
    cluster: clusterSigns(tree, compose, product),
  };
  const kind = statedKind ?? kindShownBy(evidence);
  // A driver alone, with nothing to start, is a project that wants to test the database.
  const hasProgram = found !== undefined || tree.has('Dockerfile');
  const isWeb =
    kind !== 'cluster' && (httpServer !== undefined || (hasProgram && needsSqlServer(storage)));
  const application = isWeb || statedKind === 'service' ? started : found;
  return { application, storage, kind, evidence, product, isWeb };
}

/**
 * For each field the first source wins: the env file, the Dockerfile, the framework's defaults,
 * package.json, and the entry file's code.
 */
function findingsOf(
  root: string,
  name: string,
  application: Application | undefined,
  fromPackage: DetectedFacts,
  envPort: Sourced<number> | undefined,
): DetectedFacts {
  const dockerfile = readProjectFile(join(root, 'Dockerfile'));
  // The root's package.json does not say how an application of another manifest starts.
  const isRootPackage = application === undefined || application.manifest === 'package.json';
  const ofPackage = isRootPackage ? fromPackage : present({ name: fromPackage.name });
  const program = isRootPackage ? fromPackage.program?.value : undefined;
  const code = program === undefined ? '' : (readProjectFile(join(root, program)) ?? '');
  // `PORT` in an env file has no effect if the start script or the code fixes the port.
  const ignoresEnv = (isRootPackage && fromPackage.ports !== undefined) || hasFixedPort(code);
  const isOtherThanNode = application?.findings.command && !application.image.startsWith('node');
  return mergeFacts([
    envPort === undefined || ignoresEnv ? {} : { ports: { ...envPort, value: [envPort.value] } },
    dockerfile === undefined || (isOtherThanNode && hasOnlyTools(dockerfile))
      ? {}
      : dockerfileFindings(dockerfile, name),
    isRootPackage ? {} : application.findings,
    ofPackage,
    program === undefined ? {} : sourceFindings(code, program),
  ]);
}

const serversOfStores = ({ stores }: StoreSurvey): readonly Sourced<StockServer>[] =>
  stores.flatMap(({ value: store, from }) => {
    const value = serverOfImage(store);
    return value === undefined ? [] : [{ value, from }];
  });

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
