/** Gives stack traces of simulated programs the lines and columns of their source files. */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { relative } from 'node:path';
import { getCallSites } from 'node:util';
import { isDspFile } from '../../core/host/origin.ts';
import { columnBefore, type Insertion } from '../../runtimes/coverage/positions.ts';

interface Changes {
  /** The source map of compiled TypeScript. It is JSON until a trace needs it. */
  map: SourceMap | string | undefined;
  readonly insertions: readonly Insertion[];
}

/** By file. */
const changes = new Map<string, Changes>();

export function mapStackTraces(path: string, made: Changes): void {
  if (changes.size === 0) install();
  changes.set(path, made);
}

/** Node.js maps only modules that it loads itself. */
function install(): void {
  Error.prepareStackTrace = (error, frames: readonly NodeJS.CallSite[]) =>
    headOf(error) +
    frames
      .filter(isShown)
      .map((frame) => `\n    at ${textOf(frame)}`)
      .join('');
}

let hidingRuns = 0;

/**
 * Hides the frames of the host's event loop. They depend on what else dsp is doing, such as writing
 * the history, so a run would not repeat if a service sends a stack in a response, as Express does.
 */
export function hideEventLoopFrames(): Disposable {
  hidingRuns += 1;
  return { [Symbol.dispose]: () => void (hidingRuns -= 1) };
}

const isShown = (frame: NodeJS.CallSite): boolean =>
  hidingRuns === 0 ||
  !/^node:internal\/(?:timers|process\/task_queues)$/.test(frame.getFileName() ?? '');

/** A program may throw errors whose name or message cannot be read. */
function headOf(error: Error): string {
  try {
    return Error.prototype.toString.call(error);
  } catch {
    return 'Error';
  }
}

function textOf(frame: NodeJS.CallSite & { toString(): string }): string {
  const script = frame.getFileName() ?? '';
  if (!changes.has(script)) return frame.toString();
  const line = frame.getLineNumber()!;
  const column = frame.getColumnNumber()!;
  const origin = originOf(script, line, column).join(':');
  return frame.toString().replace(`${script}:${line}:${column}`, () => origin);
}

/** The file, line and column that a position in compiled code comes from. Both count from 1. */
export function originOf(path: string, line: number, column: number): [string, number, number] {
  const made = changes.get(path);
  if (made === undefined) return [path, line, column];
  const unmoved = columnBefore(made.insertions, line, column - 1) + 1;
  if (typeof made.map === 'string')
    made.map = new SourceMap(JSON.parse(made.map) as SourceMapPayload);
  const origin = made.map?.findOrigin(line, unmoved);
  return origin && 'fileName' in origin
    ? [path, origin.lineNumber, origin.columnNumber]
    : [path, line, unmoved];
}

const framesMax = 100;

/** The innermost file of a simulated program on the stack. */
export const callingFile = (): string | undefined =>
  getCallSites(framesMax, { sourceMap: false }).find(({ scriptName }) => changes.has(scriptName))
    ?.scriptName;

/**
 * Where simulated code is running: ` at server.js:4`, ` in pg, called at server.js:4`, or nothing.
 * It does not depend on how a program has set up its stack traces.
 */
export function userPlace(): string {
  const frames = getCallSites(framesMax, { sourceMap: false })
    .map((site) => originOf(site.scriptName, site.lineNumber, site.columnNumber))
    // Line 0 is the loader's wrapper.
    .filter(([path, line]) => line > 0 && path.startsWith('/') && !isDspFile(path));
  const ownAt = frames.findIndex(([path]) => !path.includes('/node_modules/'));
  // The outermost package is the one that the user knows.
  const [inPackage] = (ownAt === -1 ? frames : frames.slice(0, ownAt)).at(-1) ?? [];
  const name = inPackage && /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(inPackage)![1];
  const own = frames[ownAt];
  const at = own && `at ${relative(process.cwd(), own[0])}:${own[1]}`;
  if (name === undefined) return at === undefined ? '' : ` ${at}`;
  return at === undefined ? ` in ${name}` : ` in ${name}, called ${at}`;
}
