/** Compiles code so that the globals of a simulated program hide the real ones. */
import { getCallSites } from 'node:util';
import { constants, Script } from 'node:vm';
import { globalNames, type Globals } from '../global-names.ts';

export interface Scope {
  readonly globals: Globals;
  /** Without it, the code keeps the globals that it has begun with. */
  readonly follow?: ((changed: (globals: Globals) => void) => void) | undefined;
}

/** What stands for the keyword in `import()` and `import.meta`. It has the same length. */
export const importName = '$dspIm';

export type Import = (name: unknown) => Promise<object>;

/** Evaluates the expression. */
export type Scoped = (scope: Scope, load: Import) => unknown;

const mention = new RegExp(`\\b(?:${globalNames.join('|')}|eval)\\b`, 'g');

/**
 * The expression's first line is for wrappers: its second line has the number 1. `onCompiled` gets
 * V8's id and text of the script.
 */
export function scoped(
  expression: string,
  filename: string,
  onCompiled?: (scriptId: string, text: string) => void,
): Scoped {
  // Most files use few globals, and each start of a node pays for every one.
  const mentioned = new Set(expression.match(mention));
  const names = (mentioned.has('eval') ? globalNames : [...mentioned]).join();
  const globals = `let {${names}}=$dsp.globals;$dsp.follow?.(($dsp)=>({${names}}=$dsp));`;
  const text = `[(function($dsp,${importName}){${names && globals}return (${expression}\n)}),(call)=>call()]`;
  const script = new Script(text, {
    filename,
    lineOffset: -1,
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  });
  const [run, fromScript] = script.runInThisContext({ displayErrors: false }) as [
    Scoped,
    (call: () => string) => string,
  ];
  onCompiled?.(
    fromScript(() => getCallSites(2, { sourceMap: false })[1]!.scriptId),
    text,
  );
  return run;
}
