/** Finds Playwright and Cypress tests, from their configuration files. */
import { basename, dirname, join } from 'node:path';
import { dependenciesIn } from '../package-json.ts';
import { depthOf, type ProjectTree } from '../project-tree.ts';
import { addressIn, assignmentFor, baseUrlLike, localPortIn } from './address.ts';
import { packageOf, scriptCommand } from './scripts.ts';
import { commandIn, type HttpSuite, type TestedApplication } from './suite.ts';

const configFile = /(^|\/)((playwright|cypress)\.config\.[cm]?[jt]s|cypress\.json)$/;
const specsMax = 30;

export function browserSuites(
  tree: ProjectTree,
  application: TestedApplication,
  envCode: string,
): HttpSuite[] {
  return tree
    .matching(configFile)
    .filter((from) => depthOf(from) <= 3)
    .flatMap((from) => {
      const isCypress = basename(from).startsWith('cypress');
      const specs = specsOf(tree, from, isCypress);
      if (specs === '') return [];
      const run = runOf(tree, from, isCypress);
      const suite = isCypress
        ? cypress(tree.code(from), specs, run)
        : playwright(tree.code(from), specs, envCode, run);
      const tool = isCypress ? 'Cypress' : 'Playwright';
      const viaFrontEnd = throughFrontEnd(tree, from, application, run);
      return [{ tool, from, ...(viaFrontEnd ?? suite) }];
    });
}

type Invocation = Omit<HttpSuite, 'tool' | 'from'>;

/** Returns the command that runs the tests, with these assignments before it. */
type Run = (...assignments: readonly (string | undefined)[]) => string;

/** The code of some tests that open a page or send a request. Tests of components do neither. */
function specsOf(tree: ProjectTree, config: string, isCypress: boolean): string {
  const folder = dirname(config);
  const sends = isCypress ? /\bcy\.(visit|request)\(/ : /\.goto\(|\brequest\.(post|put|patch)\(/;
  const testFolder = /\btestDir:\s*["']([^"']+)/.exec(tree.code(config))?.[1] ?? '.';
  const isTestCode = /(cypress|playwright|e2e|tests?|specs?)\b.*\.[cm]?[jt]sx?$/;
  const isBelow = (file: string, outer: string) => outer === '.' || file.startsWith(`${outer}/`);
  const outer = join(folder, testFolder).replace(/\/$/, '');
  return tree
    .matching(isTestCode)
    .filter((file) => isBelow(file, folder) || isBelow(file, outer))
    .values()
    .take(1000)
    .filter((file) => sends.test(tree.read(file)))
    .take(specsMax)
    .map((file) => tree.code(file))
    .toArray()
    .join('\n');
}

function runOf(tree: ProjectTree, config: string, isCypress: boolean): Run {
  const owner = packageOf(tree, config);
  const plain = isCypress ? 'cypress run' : 'playwright test';
  // A script with arguments selects some of the tests, or another configuration.
  const script =
    owner.folder === dirname(config)
      ? scriptCommand(owner, (text) =>
          new RegExp(`^(?!.*(cypress|playwright) .*${plain}).*${plain}$`).test(text),
        )
      : undefined;
  return (...assignments) => commandIn(dirname(config), ...assignments, script ?? `npx ${plain}`);
}

/** `CYPRESS_BASE_URL` overrides the configuration, but not the URLs that tests spell out. */
function cypress(config: string, specs: string, run: Run): Invocation {
  const setting = /\bbaseUrl["']?:.*/;
  const usual = setting.exec(config)?.[0] ?? '';
  return {
    command: run(`CYPRESS_BASE_URL=${baseUrlLike(usual)}`),
    port: localPortIn(config.replace(setting, '')) ?? localPortIn(openedUrls(specs)),
    obstacle: cypressObstacle(config, specs, usual),
  };
}

function cypressObstacle(config: string, specs: string, baseUrl: string): string | undefined {
  if (/\b(pkill|killall|docker)\b/.test(config)) return 'keep the tests from restarting the server';
  return baseUrl === '' && !localPortIn(specs + config) ? 'use baseUrl in the tests' : undefined;
}

const openedUrls = (specs: string): string =>
  specs.match(/\b(visit|goto|request|post|put|patch)\(.*/g)?.join('\n') ?? '';

/**
 * Playwright starts its `webServer` unless `reuseExistingServer` is set and something responds at
 * its address. So the recording proxy listens there.
 */
function playwright(config: string, specs: string, envCode: string, run: Run): Invocation {
  const serverAt = config.search(/\bwebServer\b/);
  const server = serverAt === -1 ? '' : config.slice(serverAt);
  const declaredPort =
    Number(/\bport\b\s*[:=][^,;\n]*?\b(\d{4,5})\b/i.exec(config)?.[1]) || undefined;
  // Without a fixed `baseURL`, the configuration or else the tests have the address.
  const fixed = /\bbaseURL\s*[:=]\s*(["'][^"']*)/.exec(config)?.[1];
  const fallback = declaredPort ? { port: declaredPort } : addressIn(openedUrls(specs), envCode);
  const address = addressIn(fixed ?? config, envCode) ?? (fixed ? undefined : fallback);
  if (address === undefined)
    return { command: run(), obstacle: 'set baseURL to process.env.BASE_URL' };
  const assignment = assignmentFor(address);
  const isSkipped = new RegExp(String.raw`env\.${address.variable}\s*(\?(?!\?)|&&|\))`).test(
    config,
  );
  if (server === '' || isSkipped) return { command: run(assignment), port: address.port };
  const reuse = /\breuseExistingServer:\s*([^,\n}]*)/.exec(server)?.[1]?.trim() ?? 'false';
  const isOffInCi = /^!\s*(process\.env\.CI|isCI)$/i.test(reuse);
  return {
    command: run(isOffInCi ? 'CI=' : undefined, assignment),
    port: address.port ?? localPortIn(server) ?? declaredPort,
    obstacle:
      isOffInCi || reuse === 'true' ? undefined : 'set reuseExistingServer: true in webServer',
  };
}

/**
 * Tests of a separate front end open its development server, and the pages call the application. So
 * the tests keep their address, and the proxy takes the application's port.
 */
function throughFrontEnd(
  tree: ProjectTree,
  config: string,
  { folder, port }: TestedApplication,
  run: Run,
): Invocation | undefined {
  const owner = packageOf(tree, config);
  const hasDevServer = dependenciesIn(owner.manifest).some((name) =>
    /^(vite|next|nuxt|react-scripts|@angular\/cli|@vue\/cli-service)$/.test(name),
  );
  const code = tree.code(config);
  const opened = localPortIn(code);
  if (!hasDevServer || owner.folder === folder || port === undefined || opened === undefined)
    return undefined;
  if (opened === port) return undefined;
  const verb = /\bwebServer\b/.test(code) ? 'must call' : 'must be running, and call';
  return { command: run(), port, condition: `the front end ${verb} the API at localhost:${port}` };
}
