/**
 * Finds the application's frames on the current stack, and maps them to source lines.
 *
 * The application is all code outside `node_modules`, the package of a program's entry file, and
 * packages that depend on a web framework or an ORM, as Vendure and Unleash do. This excludes
 * drivers, pools and job queues, which have no such dependency, and plugins, which have it only as
 * a peer dependency.
 */
import { relative, resolve } from 'node:path';
import { originalPositionFor } from '@jridgewell/trace-mapping';
import { isDspFile } from '../../../core/host/origin.ts';
import { memoize } from '../../../core/data/memoize.ts';
import { loadSourceMap } from '../../../runtimes/coverage/source-map.ts';
import { readSource } from '../../../runtimes/coverage/read-source.ts';
import { sourcePositionOf } from '../stack-traces.ts';

/** How many application frames are reported, and how many frames of the stack are searched. */
const framesMax = 3;
const depthMax = 40;

const orm =
  /^(?:knex|kysely|typeorm|sequelize|objection|drizzle-orm|prisma|@(?:mikro-orm|prisma|sequelize)\/.*)$/;
const web =
  /^(?:express|fastify|koa|hono|restify|sails|next|@(?:nestjs|hapi|fastify|feathersjs|loopback|adonisjs|apollo)\/.*)$/;
const isFramework = (name: string): boolean => orm.test(name) || web.test(name);
/** Matches a framework's main package. Most others in its scope are helpers for any library. */
const mainPackage = /^[^@]|\/(?:core|hapi|feathers|server)$|^@prisma\/client$/;

/** The folder of the installed package that contains the path, if any. */
const packageFolderOf = (path: string): string | undefined =>
  /.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0];

const afterNodeModules = (path: string): string => path.split('/node_modules/').at(-1)!;

export class ApplicationFrames {
  /** The entry files of the programs. */
  readonly entries = new Set<string>();
  /** Caches source lines by script and offset. */
  readonly #lines = memoize(() => new Map<number, string | undefined>());
  /** The source map of a file, or null if it has none. */
  readonly #mapOf = memoize((path: string) => loadSourceMap(path, readSource(path) ?? '') ?? null);

  /** Innermost first: `src/orders.ts:40`. Undefined if only a library is running. */
  onStack(): readonly string[] | undefined {
    const frames = new Set<string>();
    const sites = callSites();
    for (const [index, site] of sites.entries()) {
      // Async frames are callers that await this code. If no synchronous frame belongs to the
      // application, they are ignored: they may be a middleware that awaits the whole handler.
      if (frames.size === 0 && site.isAsync()) break;
      const line = this.#cachedLineOf(site);
      if (line === undefined || isOrmPatch(site, sites[index + 1])) continue;
      if (frames.add(line).size === framesMax) break;
    }
    return frames.size === 0 ? undefined : [...frames];
  }

  #cachedLineOf(site: NodeJS.CallSite): string | undefined {
    const script = site.getFileName();
    if (!script?.startsWith('/')) return undefined;
    const lines = this.#lines(script);
    const offset = site.getPosition();
    if (!lines.has(offset)) lines.set(offset, this.#lineOf(site));
    return lines.get(offset);
  }

  /** The frame's `file:line` in the original source. Undefined outside of the application. */
  #lineOf(site: NodeJS.CallSite): string | undefined {
    const [path, line, column] = originOfSite(site);
    if (!this.#isApplication(path)) return undefined;
    const mapped = this.#mapOf(path);
    if (mapped === null) return lineText(path, line);
    const original = originalPositionFor(mapped.map, { line, column: Math.max(0, column - 1) });
    // A compiler's helpers, such as `__awaiter`, have no source.
    if (original.source === null) return undefined;
    // webpack names its sources `webpack://PROJECT/PATH`, with a path inside the project.
    const [, inProject] = /^webpack:\/\/[^/]*\/(.*)/.exec(original.source) ?? [];
    const source = inProject
      ? resolve(inProject)
      : resolve(mapped.folder, original.source.replace(/^file:\/\//, ''));
    return this.#isApplication(source) ? lineText(source, original.line) : undefined;
  }

  #isApplication(path: string): boolean {
    if (isDspFile(path)) return false;
    const folder = packageFolderOf(path);
    return folder === undefined || this.#isApplicationPackage(folder);
  }

  readonly #isApplicationPackage = memoize(
    (folder: string): boolean =>
      !isFramework(afterNodeModules(folder)) &&
      (this.entries.values().some((entry) => packageFolderOf(entry) === folder) ||
        dependenciesOf(folder).some((name) => isFramework(name) && mainPackage.test(name))),
  );
}

/**
 * Whether the frame is an ORM method that the application has replaced: the ORM calls it on an
 * object of the same class. Such a frame is skipped, because it is in every query's stack.
 */
function isOrmPatch(site: NodeJS.CallSite, caller: NodeJS.CallSite | undefined): boolean {
  const type = site.getTypeName() ?? 'Object';
  if (type === 'Object' || caller?.getTypeName() !== type) return false;
  return orm.test(afterNodeModules(packageFolderOf(originOfSite(caller)[0]) ?? ''));
}

const originOfSite = (site: NodeJS.CallSite) =>
  sourcePositionOf(site.getFileName() ?? '', site.getLineNumber()!, site.getColumnNumber()!);

const lineText = (path: string, line: number): string =>
  `${packageFolderOf(path) ? afterNodeModules(path) : relative(process.cwd(), path)}:${line}`;

function dependenciesOf(folder: string): string[] {
  try {
    const manifest = JSON.parse(readSource(`${folder}/package.json`)!) as { dependencies?: object };
    return Object.keys(manifest.dependencies ?? {});
  } catch {
    return [];
  }
}

/** Captures the current stack through V8's hook, because `util.getCallSites` omits async frames. */
function callSites(): readonly NodeJS.CallSite[] {
  // oxlint-disable-next-line typescript/unbound-method -- it is only put back
  const { stackTraceLimit, prepareStackTrace } = Error;
  const holder = { stack: [] };
  try {
    Error.stackTraceLimit = depthMax;
    Error.prepareStackTrace = (_, sites) => sites;
    Error.captureStackTrace(holder);
    // V8 gives a string while it formats another stack.
    return Array.isArray(holder.stack) ? holder.stack : [];
  } finally {
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  }
}
