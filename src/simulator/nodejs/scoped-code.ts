/** Compiles code so that the globals of a simulated program hide the real ones. */
import { constants, Script } from 'node:vm';
import { present } from '../../core/data/present.ts';
import { noteCompiled } from '../../runtimes/coverage/session.ts';
import { globalNames, type Globals } from './global-names.ts';

/** What such code gets as `$dsp`. */
export interface Scope {
  readonly globals: Globals;
  /** Without it, the code keeps the globals that it has begun with. */
  readonly follow?: ((changed: (globals: Globals) => void) => void) | undefined;
}

const names = globalNames.join();

/**
 * Returns a function that evaluates the expression. Its lines keep their numbers. `map` is its
 * source map, for coverage.
 */
export function scoped(
  expression: string,
  filename: string,
  map?: string,
): (scope: Scope) => unknown {
  const follow = `$dsp.follow?.(($changed) => ({ ${names} } = $changed))`;
  const text = `(($dsp, { ${names} }) => (${follow}, ${expression}\n))`;
  if (filename.startsWith('/')) noteCompiled(filename, { text, ...present({ map }) });
  const script = new Script(text, {
    filename,
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  });
  const run = script.runInThisContext() as (scope: Scope, globals: Globals) => unknown;
  return (scope) => run(scope, scope.globals);
}
