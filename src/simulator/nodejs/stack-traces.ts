/** Gives stack traces of simulated programs the lines and columns of their source files. */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { relative } from 'node:path';
import { getCallSites } from 'node:util';
import { isDspFile } from '../../core/host/origin.ts';
import { columnBefore, type Insertion } from '../../runtimes/coverage/positions.ts';

/** How the loader changed a file when it compiled it. */
interface Changes {
  /** The source map of compiled TypeScript. It is JSON until a trace needs it. */
  map: SourceMap | string | undefined;
  /** The text that the loader inserted, which shifts the columns after it. */
  readonly insertions: readonly Insertion[];
}

/** By file. */
const changes = new Map<string, Changes>();

/** Registers how a file was changed, so that its stack frames are mapped back from now on. */
export function mapStackTraces(path: string, fileChanges: Changes): void {
  if (changes.size === 0) install();
  changes.set(path, fileChanges);
}

/** Installs dsp's own formatting of stacks, because Node.js maps only modules that it loads. */
function install(): void {
  Error.prepareStackTrace = (error, frames: readonly NodeJS.CallSite[]) =>
    headOf(error) +
    frames
      .filter(isShown)
      .map((frame) => `\n    at ${formatFrame(frame)}`)
      .join('');
}

/** How many callers of `hideEventLoopFrames` have not disposed of its result yet. */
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

/** The first line of a stack. It has a fallback, because reading a name or message may throw. */
function headOf(error: Error): string {
  try {
    return Error.prototype.toString.call(error);
  } catch {
    return 'Error';
  }
}

function formatFrame(frame: NodeJS.CallSite & { toString(): string }): string {
  const script = frame.getFileName() ?? '';
  if (!changes.has(script)) return frame.toString();
  const line = frame.getLineNumber()!;
  const column = frame.getColumnNumber()!;
  const origin = sourcePositionOf(script, line, column).join(':');
  return frame.toString().replace(`${script}:${line}:${column}`, () => origin);
}

/** Maps a position in compiled code to its file, line and column in the source, counted from 1. */
export function sourcePositionOf(
  path: string,
  line: number,
  column: number,
): [string, number, number] {
  const fileChanges = changes.get(path);
  if (fileChanges === undefined) return [path, line, column];
  const originalColumn = columnBefore(fileChanges.insertions, line, column - 1) + 1;
  if (typeof fileChanges.map === 'string')
    fileChanges.map = new SourceMap(JSON.parse(fileChanges.map) as SourceMapPayload);
  const origin = fileChanges.map?.findOrigin(line, originalColumn);
  return origin && 'fileName' in origin
    ? [path, origin.lineNumber, origin.columnNumber]
    : [path, line, originalColumn];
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
export function userCallSite({ namesPackage = true } = {}): string {
  const frames = getCallSites(framesMax, { sourceMap: false })
    .map((site) => sourcePositionOf(site.scriptName, site.lineNumber, site.columnNumber))
    // Line 0 is the loader's wrapper.
    .filter(([path, line]) => line > 0 && path.startsWith('/') && !isDspFile(path));
  // Frames are listed innermost first. The user's code is whatever lies outside `node_modules`.
  const userIndex = frames.findIndex(([path]) => !path.includes('/node_modules/'));
  // Of the packages that the user's code has called into, names the outermost: the user knows it.
  const [packageFile] = (userIndex === -1 ? frames : frames.slice(0, userIndex)).at(-1) ?? [];
  const packageName = packageFile && /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(packageFile)![1];
  const userFrame = frames[userIndex];
  const location = userFrame && `at ${relative(process.cwd(), userFrame[0])}:${userFrame[1]}`;
  if (packageName === undefined || !namesPackage)
    return location === undefined ? '' : ` ${location}`;
  return location === undefined ? ` in ${packageName}` : ` in ${packageName}, called ${location}`;
}
