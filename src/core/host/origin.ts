/** Finds where an error comes from by its stack: a package, or a line of a user's file. */
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Whether the TypeScript sources are running, as in an edited checkout, and not the build. */
export const runsFromSources = import.meta.url.endsWith('.ts');

/** The folder of dsp's package: above `src/` in a checkout, above `dist/` in the package. */
const packageFolder = fileURLToPath(
  new URL(runsFromSources ? '../../../' : '../../../../', import.meta.url),
);

/** The absolute path of a file that the package ships, such as a page of the manual. */
export const installedPath = (pathInPackage: string): string => packageFolder + pathInPackage;

/** A checkout also has tests and examples, which count as user code. */
const dspFolders = /^(bin|checkers|dist|nemeses|nodes|src|workloads)\//;

interface Frame {
  readonly path: string;
  readonly line: string;
}

/** Whether the error comes from dsp's own code, by the top frame. False for a stack without any. */
export function isThrownByDsp(thrown: unknown): boolean {
  const [first] = framesOf(thrown);
  return first !== undefined && isDspFrame(first);
}

/** `pg` or `dsp.config.ts:12`: the first stack frame outside of dsp; undefined if there is none. */
export function errorOriginOf(thrown: unknown): string | undefined {
  const frame = framesOf(thrown).find((each) => !isDspFrame(each));
  if (frame === undefined) return undefined;
  const parts = frame.path.split('/node_modules/');
  if (parts.length === 1) return `${relative(process.cwd(), frame.path)}:${frame.line}`;
  return /^(@[^/]+\/)?[^/]+/.exec(parts.at(-1)!)![0];
}

const isDspFrame = ({ path }: Frame): boolean => isDspFile(path);

/** Whether this is a source file of dsp itself, in a checkout or in the package. */
export const isDspFile = (path: string): boolean =>
  path.startsWith(packageFolder) && dspFolders.test(path.slice(packageFolder.length));

/** `nodes/kit/retries.ts` for a file of dsp, wherever it is installed. */
export const pathInDsp = (path: string): string | undefined =>
  isDspFile(path) ? path.slice(packageFolder.length) : undefined;

/**
 * Maps the file that `dsp-harness` resolves to, which is in `dist`, to the running copy of dsp. A
 * second copy has its own classes and state: its `redis()` would probe a simulated server through
 * real sockets. `dsp-harness/assert` is built to work as a separate copy.
 */
export const inRunningCopy = (path: string): string =>
  runsFromSources && path === `${packageFolder}dist/src/index.js`
    ? `${packageFolder}src/index.ts`
    : path;

/** The frames of the stack, without those of Node.js itself. */
function framesOf(thrown: unknown): Frame[] {
  const stack = thrown instanceof Error ? String(thrown.stack) : '';
  return stack.split('\n').flatMap((text) => {
    const found = /^\s+at (?:.*\()?(?:file:\/\/)?(\/.*?):(\d+):\d+\)?$/.exec(text);
    return found === null ? [] : [{ path: decodeURI(found[1]!), line: found[2]! }];
  });
}
