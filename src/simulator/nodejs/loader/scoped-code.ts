/** Compiles code so that the globals of a simulated program hide the real ones. */
import { getCallSites } from 'node:util';
import { constants, Script } from 'node:vm';
import { globalNames, type Globals } from '../global-names.ts';

export interface Scope {
  readonly globals: Globals;
  /** Subscribes to changes of the globals. If absent, the code keeps their initial values. */
  readonly follow?: ((changed: (globals: Globals) => void) => void) | undefined;
}

/** Replaces the keyword in `import()` and `import.meta`. It is as long, so columns do not move. */
export const importName = '$dspIm';

export type Import = (name: unknown) => Promise<object>;

/** Evaluates a compiled expression with these globals, and with `load` as its `import()`. */
export type Scoped = (scope: Scope, load: Import) => unknown;

const globalNamePattern = new RegExp(`\\b(?:${globalNames.join('|')}|eval)\\b`, 'g');

/**
 * Compiles an expression. Its first line is reserved for wrapper code, so its second line is
 * reported as line 1. `onCompiled` gets the script's V8 id and full source.
 */
export function scoped(
  expression: string,
  filename: string,
  onCompiled?: (scriptId: string, text: string) => void,
): Scoped {
  // Declares only the globals that the text mentions, because each costs time at every start of a
  // node. Code with `eval` could use any, and gets all.
  const mentioned = new Set(expression.match(globalNamePattern));
  const names = (mentioned.has('eval') ? globalNames : [...mentioned]).join();
  // Wrapper code that declares them as local variables, and updates them when they change.
  const declarations = `let {${names}}=$dsp.globals;$dsp.follow?.(($dsp)=>({${names}}=$dsp));`;
  // The script evaluates to two functions. The first is the result. The second only calls its
  // argument, which puts a frame of this script on the stack, from which the script's id is read.
  const text = `[(function($dsp,${importName}){${names && declarations}return (${expression}\n)}),(call)=>call()]`;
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
