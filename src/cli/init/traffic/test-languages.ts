/** For each language: which files are tests, how they send HTTP, and which command runs them. */
import { basename, dirname, join, relative } from 'node:path';
import { dependenciesIn } from '../package-json.ts';
import type { ProjectTree } from '../project-tree.ts';
import { outerTestName, packageOf, scriptCommand } from './scripts.ts';
import { commonFolder, shellWord } from './suite.ts';

export interface TestLanguage {
  readonly tool: string;
  readonly testFile: RegExp;
  /** Matches code that has an HTTP client. */
  readonly client: RegExp;
  /** Matches code whose requests go to a mock, or that belongs to another tool. */
  readonly excluded: RegExp;
  /** The files that may hold a test's client and address. */
  readonly helpersOf: (tree: ProjectTree, file: string) => readonly string[];
  /** The command for these tests, and the folder in which it runs. */
  readonly runOf: (tree: ProjectTree, files: readonly string[]) => TestInvocation;
  /** The port that the client uses unless the tests name one. */
  readonly defaultPort?: number;
}

export interface TestInvocation {
  readonly folder: string;
  readonly command: string;
}

const testFolder = /(^|\/)(__tests__|tests?|specs?|e2e|[\w-]+[-_](tests?|e2e))\//;

/** The files themselves if they are few or scattered over `base`, and otherwise their folder. */
function pathsFrom(base: string, files: readonly string[]): string[] {
  const folder = relative(base, commonFolder(files));
  const paths =
    files.length <= 2 || folder === '' ? files.map((file) => relative(base, file)) : [folder];
  return paths.map(shellWord);
}

/** The imported files that are test code too, and the set-up files of the test runner. */
function scriptHelpers(tree: ProjectTree, file: string): string[] {
  const importsOf = (importer: string): string[] =>
    [...tree.code(importer).matchAll(/(?:from |require\(|import )["'](\.[^"']*)/g)].flatMap(
      ([, path = '']) => {
        const stem = join(dirname(importer), path).replace(/\.[cm]?[jt]s$/, '');
        const endings = ['.ts', '.js', '.mjs', '.cjs', '.mts', '/index.ts', '/index.js'];
        const found = endings.map((ending) => stem + ending).find((each) => tree.has(each));
        return found !== undefined && testFolder.test(found) ? [found] : [];
      },
    );
  const direct = importsOf(file);
  const setUp = [dirname(file), join(dirname(file), '../support')]
    .flatMap((folder) => tree.filesIn(folder))
    .filter((each) => /set-?up\.[cm]?[jt]s$/i.test(each));
  return [...direct, ...direct.flatMap(importsOf), ...setUp];
}

/** Prefers a script that names the tests, then one whose name suits them, then their runner. */
function scriptRun(tree: ProjectTree, files: readonly string[]): TestInvocation {
  const owner = packageOf(tree, files[0]!);
  const inPackage = files.map((file) => relative(owner.folder, file));
  const folder = commonFolder(inPackage);
  const isTest = (name: string): boolean => /test|e2e|smoke/.test(name);
  const namesFiles = (script: string): boolean =>
    inPackage.some((file) => script.includes(file)) ||
    (folder.includes('/') && script.includes(folder));
  const kinds = inPackage.join(' ').match(new RegExp(outerTestName, 'gi')) ?? [];
  const isOuter = (script: string, name: string): boolean =>
    isTest(name) &&
    outerTestName.test(name) &&
    /\b(jest|vitest|mocha|ava|tap|node|tsx)\b/.test(script);
  const runner = /["']node:test["']/.test(tree.read(files[0]!))
    ? undefined
    : ['vitest', 'jest', 'mocha'].find((name) => dependenciesIn(owner.manifest).includes(name));
  const direct = runner
    ? ['npx', runner.replace('vitest', 'vitest run'), ...pathsFrom(owner.folder, files)]
    : ['node --test', ...inPackage.map(shellWord)];
  const command =
    scriptCommand(owner, (script, name) => isTest(name) && namesFiles(script)) ??
    scriptCommand(
      owner,
      (script, name) => isOuter(script, name) && kinds.some((kind) => name.includes(kind)),
    ) ??
    scriptCommand(owner, isOuter) ??
    direct.join(' ');
  return { folder: owner.folder, command };
}

const pythonTest = /(^|\/)(test_\w*|\w+_test|tests)\.py$/;

function pythonHelpers(tree: ProjectTree, file: string): string[] {
  const siblings = testFolder.test(file) ? tree.filesIn(dirname(file)) : [];
  const conftest = tree.nearest(dirname(file), /^conftest\.py$/);
  // The conftest of an outer folder may serve other tests, so it counts only if this one needs it.
  const hasOwnClient = /^(import|from) (requests|httpx)\b/m.test(tree.read(file));
  const isNeeded =
    conftest !== undefined && (!hasOwnClient || !/https?:|environ|getenv/.test(tree.read(file)));
  return [
    ...siblings.filter((each) => /(?<!conftest)\.py$/.test(each) && !pythonTest.test(each)),
    ...(isNeeded ? [conftest] : []),
  ];
}

function pythonRun(tree: ProjectTree, files: readonly string[]): TestInvocation {
  const manifest = tree.nearest(commonFolder(files), /^(pyproject\.toml|pytest\.ini|setup\.cfg)$/);
  const folder = dirname(manifest ?? '.');
  return { folder, command: ['python3 -m pytest', ...pathsFrom(folder, files)].join(' ') };
}

/** `-count=1`, because Go would otherwise report a cached result and send nothing. */
function goRun(tree: ProjectTree, files: readonly string[]): TestInvocation {
  const folder = dirname(tree.nearest(dirname(files[0]!), /^go\.mod$/) ?? '.');
  const tag = /^\/\/go:build (\w+)\s*$/m.exec(tree.read(files[0]!))?.[1];
  const packages = new Set(files.map((file) => shellWord(`./${relative(folder, dirname(file))}`)));
  const words = ['go test -count=1', ...(tag ? [`-tags ${tag}`] : []), ...packages];
  return { folder, command: words.join(' ') };
}

/** The class that a test extends, and Karate's configuration. */
function jvmHelpers(tree: ProjectTree, file: string): string[] {
  const code = tree.code(file);
  const parent = /\bclass \w+\s*(?:extends|:) (\w+)/.exec(code)?.[1];
  return [
    ...(parent === undefined ? [] : tree.matching(new RegExp(`/${parent}\\.(java|kt)$`))),
    ...(/karate/i.test(code) ? tree.matching(/(^|\/)karate-config\.js$/).slice(0, 1) : []),
  ];
}

/** `cleanTest`, because Gradle skips tests that are up to date. */
function jvmRun(tree: ProjectTree, files: readonly string[]): TestInvocation {
  const manifest = tree.nearest(dirname(files[0]!), /^(pom\.xml|build\.gradle(\.kts)?)$/) ?? '.';
  const folder = dirname(manifest);
  const classes = files.map((file) => shellWord(basename(file).replace(/\.\w+$/, '')));
  const program = (wrapper: string, installed: string): string =>
    tree.has(join(folder, wrapper)) ? `./${wrapper}` : installed;
  const command = manifest.includes('gradle')
    ? `${program('gradlew', 'gradle')} cleanTest test --tests ${classes.join(' --tests ')}`
    : `${program('mvnw', 'mvn')} test -Dtest=${classes.join(',')}`;
  return { folder, command };
}

const jvm = {
  testFile: /(^|\/)src\/\w*[tT]est\/.*(Tests?|IT|Runner)\.(java|kt)$/,
  excluded: /WireMock|MockWebServer|\babstract class\b/,
  helpersOf: jvmHelpers,
  runOf: jvmRun,
};

export const testLanguages: readonly TestLanguage[] = [
  {
    tool: 'API tests',
    testFile: new RegExp(
      String.raw`([.-](test|spec|e2e)|-tests|${testFolder.source}[^.]*(api|e2e|smoke)[^./]*)\.[cm]?[jt]s$`,
    ),
    client:
      /\bfetch\(|["'](axios|supertest|superagent|got|ky|undici|pactum|frisby|chai-http|node-fetch)["']/,
    excluded:
      /["'](nock|msw(\/node)?|k6\/http|@playwright\/test|@testing-library\/[\w-]+|[\w-]*(fetch-mock|mock-adapter))["']|\b(jest|vi)\.(mock|fn|spyOn|stubGlobal)\(|\bcy\.|\bMockAgent\b/,
    helpersOf: scriptHelpers,
    runOf: scriptRun,
  },
  {
    tool: 'pytest',
    testFile: pythonTest,
    client: /^\s*(import|from) (requests|httpx)\b/m,
    excluded:
      /^\s*(import|from) (responses|respx|requests_mock|vcr|httpretty|django)\b|\b(httpx_mock|MockTransport|mocker|monkeypatch)\b|\bimport .*\b(patch|mock|\w*Mock)\b/m,
    helpersOf: pythonHelpers,
    runOf: pythonRun,
  },
  {
    tool: 'Go tests',
    testFile: /_test\.go$/,
    // A project's own client package is recognised by the variable that configures it.
    client:
      /\bhttp\.(Post|PostForm|NewRequest\w*)\(|\b(httpexpect|resty)\.|[eE]nv\w*\("\w*(BASE|API|SERVER)_URL"/,
    excluded: /\b(httpmock|gock)\.|\bRoundTrip\(/,
    helpersOf: (tree, file) =>
      tree
        .filesIn(dirname(file))
        .filter((each) => /(main|helpers?|setup|suite|utils?|common|client)_test\.go$/.test(each)),
    runOf: goRun,
  },
  { ...jvm, tool: 'REST Assured', client: /\bio\.restassured\b/, defaultPort: 8080 },
  { ...jvm, tool: 'Karate', client: /\b(com\.intuit\.karate|io\.karatelabs)\b/ },
  {
    tool: 'curl',
    testFile: /(^|[/_.-])(tests?|e2e|smoke)([/_.-].*)?\.sh$/,
    client: /\bcurl\b.*(-X ?|--request )(POST|PUT|PATCH)|\bcurl\b.* (-d|--data|--json)\b/,
    excluded: /\b(docker|kubectl|newman)\b|[^&>]&\s*$/m,
    helpersOf: () => [],
    runOf: (tree, [file = '']) => {
      const owner = packageOf(tree, file);
      const script = scriptCommand(owner, (text) => text.includes(relative(owner.folder, file)));
      return script
        ? { folder: owner.folder, command: script }
        : { folder: '.', command: `bash ${shellWord(file)}` };
    },
  },
];
