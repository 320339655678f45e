/** Gives stack traces of bundled programs the places of the original files. */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';
import { isDspFile } from '../../core/host/origin.ts';

/** By the names of their scripts. A map is parsed when a trace needs it. */
const maps = new Map<string, SourceMap | (() => SourceMapPayload)>();

/**
 * Returns the name for the script of a bundle. From now on, stack traces show the original places.
 * The name is a path in `folder`, because libraries resolve files from that of their caller.
 */
export function mapStackTraces(payload: () => SourceMapPayload, folder: string): string {
  if (maps.size === 0) install();
  const name = join(folder, `dsp-bundle-${maps.size + 1}.js`);
  maps.set(name, payload);
  return name;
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
  if (!maps.has(script)) return frame.toString();
  const [line, column] = [frame.getLineNumber()!, frame.getColumnNumber()!];
  const origin = originOf(script, line, column).join(':');
  return frame.toString().replace(`${script}:${line}:${column}`, () => origin);
}

/** The file, line and column that a position in a bundle comes from. */
export function originOf(script: string, line: number, column: number): [string, number, number] {
  const known = maps.get(script);
  const map = typeof known === 'function' ? new SourceMap(known()) : known;
  if (map !== undefined) maps.set(script, map);
  const origin = map?.findOrigin(line, column);
  if (origin === undefined || !('fileName' in origin)) return [script, line, column];
  const { fileName, lineNumber, columnNumber } = origin;
  const path = fileName.startsWith('file:') ? fileURLToPath(fileName) : fileName;
  return [resolve(dirname(script), path), lineNumber, columnNumber];
}

const framesMax = 100;

/**
 * Where simulated code is running: ` at server.js:4`, ` in pg, called at server.js:4`, or nothing.
 * It does not depend on how a program has set up its stack traces.
 */
export function userPlace(): string {
  const frames = getCallSites(framesMax, { sourceMap: false })
    .map((site) => originOf(site.scriptName, site.lineNumber, site.columnNumber))
    .filter(([path]) => path.startsWith('/') && !isDspFile(path) && !maps.has(path))
    .filter(([path]) => !path.includes('\0'));
  const ownAt = frames.findIndex(([path]) => !path.includes('/node_modules/'));
  // The outermost package is the one that the user knows.
  const [inPackage] = (ownAt === -1 ? frames : frames.slice(0, ownAt)).at(-1) ?? [];
  const name = inPackage && /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(inPackage)![1];
  const own = frames[ownAt];
  const at = own && `at ${relative(process.cwd(), own[0])}:${own[1]}`;
  if (name === undefined) return at === undefined ? '' : ` ${at}`;
  return at === undefined ? ` in ${name}` : ` in ${name}, called ${at}`;
}
