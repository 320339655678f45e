/**
 * Resolves the imports between our own sources directly. Vitest would send each of them to its main
 * process, for a graph of modules that only the watch mode needs. That is a tenth of `npm test`.
 */
import { registerHooks } from 'node:module';

const sources = ['src', 'nodes', 'workloads', 'checkers', 'nemeses'].map(
  (folder) => new URL(`../../${folder}/`, import.meta.url).href,
);

// A setup file is evaluated again for each test file of a process.
const registered = Symbol.for('dsp.direct-imports');

if (process.env['VITEST_MODE'] === 'RUN' && !(registered in globalThis)) {
  Reflect.set(globalThis, registered, true);
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (!/^\.\.?\/.*\.ts$/.test(specifier)) return nextResolve(specifier, context);
      const url = URL.parse(specifier, context.parentURL)?.href;
      if (url === undefined || !sources.some((folder) => url.startsWith(folder)))
        return nextResolve(specifier, context);
      return { url, format: 'module-typescript', shortCircuit: true };
    },
  });
}
