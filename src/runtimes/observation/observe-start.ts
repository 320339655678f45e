/** Runs a project's start script once, and records what it starts (ADR 57). */
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { environmentError, usageError } from '../../core/errors.ts';
import type { Variables } from '../../core/host/confinement.ts';
import { requireGitFor } from '../../core/host/git.ts';
import { realPath } from '../../core/host/paths.ts';
import { runSync } from '../../core/host/processes.ts';
import {
  type ObservedScript,
  type ObservedServer,
  type ObservedStart,
  titleOf,
} from '../../core/model/observed-start.ts';
import { unrelatedSecrets } from '../../redaction/drafts/private-values.ts';
import { openClosedSandbox, requireClosedSandbox } from '../test-sandbox/closed-sandbox.ts';
import { archiveOf } from './archive.ts';
import { exitedServersOf } from './exited-servers.ts';
import { judgeOutcome } from './outcome.ts';
import { Patience } from './patience.ts';
import { TracedScript } from './traced-script.ts';

export interface ObservationSpec {
  readonly command: readonly string[];
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly report: (line: string) => void;
  /** Asked while the servers still run: whether their data will be kept. */
  readonly keepsData: (start: ObservedStart) => boolean;
}

const pollMs = 250;
const minutesMax = 10;
/** Servers write some of what they have learned, such as their peers, only once a minute. */
const lingerSeconds = 65;
const stopSecondsMax = 20;

/** Throws a usage error if the script starts no cluster. Disposal discards all that it wrote. */
export async function observeStart(
  spec: ObservationSpec,
): Promise<ObservedStart & AsyncDisposable> {
  const { command, report } = spec;
  const folder = realPath(spec.folder);
  requireClosedSandbox();
  requireStrace();
  requireGitFor(folder);
  const withheld = unrelatedSecrets(folder, command);
  await using resources = new AsyncDisposableStack();
  const sandbox = resources.use(
    await openClosedSandbox({
      folder: join(folder, '.dsp-init'),
      workingFolder: folder,
      routes: [],
      outside: [],
      warn: report,
    }),
  );
  const script = resources.use(
    new TracedScript(command, folder, variablesFor(folder, withheld), sandbox),
  );
  const servers = await untilStarted(script, spec);
  // A script that has run out of room would fail with a message of its own, or leave cut files.
  await sandbox.files.check();
  sandbox.files.full.throwIfAborted();
  const { runs, originals } = script.log;
  const environment = runs[0]?.environment ?? new Map<string, string>();
  const { root } = sandbox;
  const observed: ObservedScript = { folder, command, environment, originals, runs, servers, root };
  const judge = async (running: readonly ObservedServer[]): Promise<void> => {
    const exited = exitedServersOf(runs, running);
    const facts = {
      exited,
      withheld,
      lastLines: script.lastLines,
      blocked: await sandbox.blocked(),
    };
    judgeOutcome({ ...observed, ...facts, servers: running }, report);
  };
  await judge(servers);
  const start: ObservedStart = {
    ...observed,
    unfinished: new Set(runs.filter(({ pids }) => pids.size > 0)),
    archive: (path, entries) => archiveOf(root + path, entries),
  };
  if (spec.keepsData(start)) {
    report(`waiting ${lingerSeconds} s for the servers to write their set-up to disk`);
    await follow(script, lingerSeconds, () => false, spec.signal);
    const running = script.servers();
    if (running.length < servers.length) await judge(running);
  }
  await stopServers(script, servers, spec.signal);
  const kept = resources.move();
  return { ...start, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

function requireStrace(): void {
  const version = /version (\d+\.\d+)/.exec(runSync('strace', ['-V']).stdout)?.[1];
  // Version 5.3 added --seccomp-bpf.
  if (version === undefined || /^([0-4]\.|5\.[0-2]$)/.test(version))
    throw environmentError(
      'dsp needs strace 5.3 or later to observe a script',
      'install it, as with apt-get install strace',
    );
}

const variablesFor = (folder: string, withheld: readonly string[]): Variables => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !withheld.includes(name))),
  PWD: folder,
  // No proxy of the shell can be reached from the sandbox.
  no_proxy: '*',
  // LeakSanitizer fails in a program that is already traced.
  LSAN_OPTIONS: `${process.env['LSAN_OPTIONS'] ?? ''}:detect_leaks=0`,
});

async function untilStarted(
  script: TracedScript,
  { signal, report }: ObservationSpec,
): Promise<ObservedServer[]> {
  const began = performance.now();
  const patience = new Patience();
  const reported = new Set<unknown>();
  for (;;) {
    await wait(pollMs);
    signal.throwIfAborted();
    const { hasEnded } = script;
    script.catchUp();
    const { runs, news } = script.log;
    const servers = script.servers();
    for (const { run, ports } of servers)
      if (!reported.has(run) && reported.add(run))
        report(`  ${titleOf(run)} listens at port ${ports[0]!.port}`);
    const seconds = (performance.now() - began) / 1000;
    const state = { seconds, news, runs, servers, cpuSeconds: script.cpuSeconds() };
    if (hasEnded || (runs[0]?.status ?? 0) !== 0 || patience.isOver(state)) return servers;
    if (seconds > minutesMax * 60)
      throw usageError(
        `the script was still starting programs after ${minutesMax} minutes`,
        'build beforehand, and leave out what the script runs once the cluster is up',
      );
  }
}

/**
 * Some servers write their data only when they stop. All else is paused first, because a script may
 * restart its servers or remove their files.
 */
async function stopServers(
  script: TracedScript,
  servers: readonly ObservedServer[],
  signal: AbortSignal,
): Promise<void> {
  const pidsOf = (runs: ObservedServer['family']): number[] =>
    runs.flatMap(({ pids }) => [...pids]);
  const members = servers.flatMap(({ family }) => family);
  script.signal(pidsOf(script.log.runs.filter((run) => !members.includes(run))), 'SIGSTOP');
  script.signal(
    servers.flatMap(({ run }) => [...run.pids].slice(0, 1)),
    'SIGTERM',
  );
  await follow(script, stopSecondsMax, () => pidsOf(members).length === 0, signal);
  script.signal(pidsOf(script.log.runs), 'SIGKILL');
  await follow(script, 1, () => false, signal);
}

/** Reads the trace for that long at most. */
async function follow(
  script: TracedScript,
  seconds: number,
  isDone: () => boolean,
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + seconds * 1000;
  while (!isDone() && !script.hasEnded && performance.now() < deadline) {
    await wait(pollMs);
    signal.throwIfAborted();
    script.catchUp();
  }
}
