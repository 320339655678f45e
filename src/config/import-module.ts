/**
 * Imports a user's module, and guards against one that never finishes loading: it may loop, await
 * an event that never comes, or await a module that awaits it in turn. Node.js would then hang, or
 * exit with status 0.
 */
import { registerHooks, type ResolveHookSync } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { usageError, type DspError } from '../core/errors.ts';
import { inRunningCopy, installedPath, runsFromSources } from '../core/host/origin.ts';
import { wrapNameLookUps } from '../core/host/name-look-ups.ts';
import { stopLoopAfter } from './stop-loop.ts';
import { refuseExit } from './sudden-exit.ts';
import { loadSecondsMax, loadSecondsVariable } from './variables.ts';

/**
 * Imports a TypeScript file as an ES module. By default Node.js uses the `type` of the nearest
 * package.json, which is `commonjs` for a new package. Rejects with a usage error about `name` when
 * nothing is left in this process that could finish the import, or after `loadSecondsMax`. With
 * `providesHarness`, the module can import `dsp-harness` wherever it lies.
 */
export async function importModule(
  url: string,
  name: string,
  { providesHarness = false } = {},
): Promise<Record<string, unknown>> {
  wrapNameLookUps();
  // Reports a `process.exit()` in the module as a failure.
  using _ = refuseExit();
  const hooks = registerHooks({
    ...(runsFromSources && { resolve: resolveToSources }),
    ...(providesHarness && { resolve: resolveToRunningCopy }),
    load: (each, context, next) =>
      next(each, each === url && url.endsWith('.ts') ? { ...context, format } : context),
  });
  // Node.js emits `beforeExit` when its event loop is empty, so the import can never finish.
  const unfinished = Promise.withResolvers<never>();
  const onIdle = (): void => unfinished.reject(neverLoaded(name));
  const secondsMax = loadSecondsMax();
  // A synchronous loop blocks the timer below. This interrupts the loop, so that the timer fires.
  using loopWatch = stopLoopAfter(secondsMax * 1000);
  const timer = setTimeout(
    () => unfinished.reject(loadsTooLong(name, secondsMax, loopWatch.stoppedAt())),
    secondsMax * 1000,
  );
  // An active timer would prevent `beforeExit`.
  timer.unref();
  process.once('beforeExit', onIdle);
  try {
    return await Promise.race([
      import(url) as Promise<Record<string, unknown>>,
      unfinished.promise,
    ]);
  } finally {
    clearTimeout(timer);
    process.off('beforeExit', onIdle);
    hooks.deregister();
  }
}

/** Node's name for the format of an ES module that is written in TypeScript. */
const format = 'module-typescript';

/** When dsp runs from its sources, `dsp-harness` must resolve to them and not to the build. */
const resolveToSources: ResolveHookSync = (specifier, context, next) => {
  const resolved = next(specifier, context);
  if (specifier !== 'dsp-harness') return resolved;
  return { url: pathToFileURL(inRunningCopy(fileURLToPath(resolved.url))).href };
};

const resolveToRunningCopy: ResolveHookSync = (specifier, context, next) => {
  const entry = installedPath(runsFromSources ? 'src/index.ts' : 'dist/src/index.js');
  return next(specifier === 'dsp-harness' ? entry : specifier, context);
};

const neverLoaded = (name: string): DspError =>
  usageError(
    `${name} never finishes loading: it awaits a promise that never settles`,
    'look for an await outside of functions, there and in what it imports; two modules that import each other may not both have one',
  );

const loadsTooLong = (name: string, seconds: number, loopsAt: string | undefined): DspError =>
  usageError(
    `${name} has not finished loading after ${seconds} s${loopsAt === undefined ? '' : `: stopped at ${loopsAt}`}`,
    `look for ${loopsAt === undefined ? 'an await' : 'a loop'} outside of functions, there and in what it imports; ${loadSecondsVariable} allows more`,
  );
