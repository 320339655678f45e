/**
 * Assembles the built-in modules and globals of Node.js for one simulated program. A module that
 * does I/O is replaced by a simulated one or refused; pure modules are shared. Each is created when
 * it is first imported.
 */
import webStreams from 'node:stream/web';
import type { NodeProcess } from '../process/node-process.ts';
import { cryptoOf } from './crypto.ts';
import { dgramOf } from './dgram.ts';
import { dnsOf } from './dns.ts';
import { fetchOf } from './fetch.ts';
import type { ProcessOfFs } from './fs/fs.ts';
import { fsModuleOf } from './fs/module.ts';
import {
  abortSignalOf,
  dateOf,
  mathOf,
  simulatedNavigator,
  temporalOf,
  webAssemblyOf,
} from './globals.ts';
import type { NodeJsHost } from './host.ts';
import { httpOf } from './http.ts';
import { Loader } from './loader/loader.ts';
import type { ProgramCode } from './loader/program-code.ts';
import { mainThread, messagesOf } from './messages.ts';
import { netOf } from './net.ts';
import { notSimulated } from './not-simulated.ts';
import { osOf } from './os.ts';
import { perfHooksOf, performanceOf } from './performance.ts';
import { startProgram } from './realm/built-ins.ts';
import { globalScopeWith } from './realm/global-object.ts';
import { refusal } from './refusing.ts';
import { sqliteOf } from './sqlite.ts';
import { timersOf } from './timers.ts';
import { vmOf } from './vm.ts';
import { compressionStreams, zlibOf } from './zlib.ts';

export interface SimulatedNodeJs {
  /** The module with this name, without `node:`. */
  readonly module: (name: string) => unknown;
  /** Resolves with the exports of the program's first file. Clients have no `process`. */
  readonly start: (process?: NodeProcess) => Promise<object>;
}

/** A node's program has its own `process` and `console`. Clients get the real ones. */
type ProcessGlobals = Readonly<Record<'process' | 'console', object>>;

/** Creates the Node.js environment of one start of a program, whose files `code` supplies. */
export function nodeJsOn(
  host: NodeJsHost,
  processGlobals: ProcessGlobals,
  code: ProgramCode,
): SimulatedNodeJs {
  const cache = new Map<string, unknown>();
  const load = (name: string): unknown => {
    if (!cache.has(name)) cache.set(name, factories.get(name)?.() ?? notSimulated(host, name));
    return cache.get(name);
  };
  const { globals, factories } = partsOf(host, processGlobals, load);
  const scope = globalScopeWith(globals);
  const onMain = (mainModule: object): void => {
    // Sets `process.mainModule`, but never on dsp's real `process`, which the clients use.
    if (processGlobals.process !== process) Object.assign(processGlobals.process, { mainModule });
  };
  const loader = new Loader({ host, code, scope, builtin: load, onMain });
  const evaluate = (source: string): unknown => loader.evaluate(source);
  // These two modules need the loader, so they are added after it exists.
  factories.set('module', () => loader.commonJs.Module).set('vm', () => vmOf(host, evaluate));
  return {
    module: load,
    start: (process) =>
      startProgram({ process, host, evaluate, globalObject: scope.globalObject }, () =>
        loader.start(),
      ),
  };
}

/**
 * Builds the simulated globals, and a factory for each simulated module. `load` returns another
 * built-in module by name.
 */
function partsOf(
  host: NodeJsHost,
  { process, console }: ProcessGlobals,
  load: (name: string) => unknown,
) {
  const { timers, promises } = timersOf(host);
  const http = httpOf(host);
  const crypto = cryptoOf(host);
  const performance = performanceOf(host);
  const messages = messagesOf(host);
  const promisesOf = (name: string) => () => (load(name) as { promises: object }).promises;
  const factories: Readonly<Record<string, () => unknown>> = {
    console: () => console,
    crypto: () => crypto,
    dgram: () => dgramOf(host),
    dns: () => dnsOf(host),
    'dns/promises': promisesOf('dns'),
    fs: () => fsModuleOf(host, process as ProcessOfFs),
    'fs/promises': promisesOf('fs'),
    http: () => http,
    net: () => netOf(host),
    os: () => osOf(host),
    perf_hooks: () => perfHooksOf(host, performance),
    process: () => process,
    sqlite: () => sqliteOf(host),
    'stream/web': () => ({ ...webStreams, ...compressionStreams }),
    timers: () => ({ ...timers, promises }),
    'timers/promises': () => promises,
    worker_threads: () => ({
      ...notSimulated(host, 'worker_threads'),
      ...messages,
      ...mainThread(),
    }),
    zlib: () => zlibOf(host),
  };
  const globals = {
    ...timers,
    ...performance,
    ...messages,
    ...compressionStreams,
    process,
    console,
    Date: dateOf(host),
    Temporal: temporalOf(host),
    Math: mathOf(host),
    AbortSignal: abortSignalOf(timers),
    crypto: crypto['webcrypto'],
    navigator: simulatedNavigator(),
    WebAssembly: webAssemblyOf(host),
    // Defined, because programs may check that it exists.
    WebSocket: refusal(host, 'the global WebSocket'),
    fetch: fetchOf(http, host),
  };
  return { globals, factories: new Map(Object.entries(factories)) };
}
