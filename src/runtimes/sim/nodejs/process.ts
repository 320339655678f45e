/** The `process` of a simulated program, and its `console`. */
import { Console } from 'node:console';
import { EventEmitter } from 'node:events';
import { Writable } from 'node:stream';
import { isStopSignal } from '../../../core/stop-signal.ts';
import type { NodeJsHost } from './host.ts';
import { endingOf, Exited } from './ending.ts';

export interface ProcessSpec {
  readonly argv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly cwd: string;
  /** Writes one line to the node's log. */
  readonly log: (line: string) => void;
  /** Ends the node. */
  readonly exit: (status: number) => void;
  /** Sends a signal to the node itself. */
  readonly raise: (signal: string) => void;
}

export interface SimulatedProcess extends EventEmitter {
  exitCode: number | undefined;
}

const pid = 100;
const memory = { rss: 5e7, heapTotal: 2e7, heapUsed: 1e7, external: 1e6, arrayBuffers: 1e5 };

export function processOf(host: NodeJsHost, spec: ProcessSpec) {
  const { argv, env, cwd, log, exit, raise } = spec;
  const beganMs = host.monotonicNow();
  const nanoseconds = (): bigint => BigInt(Math.round(host.monotonicNow() * 1e6));
  const hrtime = ([seconds, rest]: readonly [number, number] = [0, 0]): [number, number] => {
    const passed = nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
    return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
  };
  const { version, versions, arch, platform, release, features, config, execPath } = process;
  const [stdout, stderr] = [lineWriter(log), lineWriter(log)];
  const own = Object.assign(new EventEmitter(), {
    [Symbol.toStringTag]: 'process',
    version,
    versions,
    arch,
    platform,
    release,
    features,
    config,
    execPath,
    exitCode: undefined as number | undefined,
    title: 'node',
    pid,
    ppid: 1,
    argv0: 'node',
    execArgv: [],
    argv: [...argv],
    env: { ...env },
    stdout,
    stderr,
    stdin: Object.assign(new Writable(), { isTTY: false }),
    cwd: () => cwd,
    chdir: () => host.refuse('process.chdir'),
    nextTick: (callback: (...given: unknown[]) => void, ...given: unknown[]) =>
      process.nextTick(callback, ...given),
    hrtime: Object.assign(hrtime, { bigint: nanoseconds }),
    uptime: () => (host.monotonicNow() - beganMs) / 1000,
    memoryUsage: Object.assign(() => ({ ...memory }), { rss: () => memory.rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    resourceUsage: () => ({ userCPUTime: 0, systemCPUTime: 0, maxRSS: 50_000 }),
    umask: () => 0o022,
    getuid: () => 0,
    geteuid: () => 0,
    getgid: () => 0,
    getegid: () => 0,
    emitWarning: (warning: unknown) =>
      log(`Warning: ${warning instanceof Error ? warning.message : String(warning)}`),
    kill: killOf(host, raise),
    dlopen: () => host.refuse('process.dlopen'),
    availableMemory: () => 2 ** 31,
    constrainedMemory: () => 2 ** 32,
    getActiveResourcesInfo: () => [],
    setSourceMapsEnabled() {},
    exit: (status?: unknown): never => ending.exit(status),
    abort(): never {
      exit(134);
      throw new Exited('process.abort');
    },
  });
  const ending = endingOf(own, { log, exit, refuse: (what) => host.refuse(what) });
  return {
    process: own,
    console: new Console({ stdout, stderr, colorMode: false }),
    uncaught: ending.uncaught,
  };
}

/** Shutdown hooks, such as those of NestJS, end by sending themselves the signal again. */
const killOf =
  (host: NodeJsHost, raise: ProcessSpec['raise']) =>
  (target: unknown, signal: unknown = 'SIGTERM'): true => {
    if (target !== pid || !isStopSignal(signal)) host.refuse('process.kill');
    raise(signal);
    return true;
  };

/** A stream that writes whole lines to the log. */
function lineWriter(log: (line: string) => void): Writable {
  let rest = '';
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, _encoding, done) {
      const lines = (rest + String(chunk)).split('\n');
      rest = lines.pop()!;
      for (const line of lines) log(line);
      done();
    },
  });
  return Object.assign(stream, { isTTY: false, fd: 1 });
}
