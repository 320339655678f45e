/** `node:vm`, for code that runs in the program's own context. */
import vm from 'node:vm';
import type { NodeJsHost } from './host.ts';
import { refusal, refusing } from './refusing.ts';

/** `evaluate` computes an expression with the program's globals. */
export function vmOf(host: NodeJsHost, evaluate: (expression: string) => unknown): object {
  const runInThisContext = (code: string): unknown => evaluate(`eval(${JSON.stringify(code)})`);
  class Script {
    readonly #code: string;
    readonly runInContext = refusal(host, 'vm.Script.runInContext');
    readonly runInNewContext = refusal(host, 'vm.Script.runInNewContext');

    constructor(code: string, options?: vm.ScriptOptions | string) {
      // Throws for a syntax error.
      void new vm.Script(code, options);
      this.#code = code;
    }

    runInThisContext(): unknown {
      return runInThisContext(this.#code);
    }
  }
  return {
    ...refusing(host, 'vm', vm, 'isContext'),
    Script,
    runInThisContext,
    compileFunction: (code: string, parameters: readonly string[] = []) =>
      evaluate(`function (${parameters.join()}) {${code}\n}`),
  };
}
