/** The work of `dsp record`: starts the system, and writes its traffic to a HAR file. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError, usageError } from '../../../core/errors.ts';
import { roleAt } from '../../../core/model/roles.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { redactArguments } from '../../../redaction/command.ts';
import { Unexplorable } from '../seams.ts';
import { HarWriter } from '../../traffic/har/write-har.ts';
import { isReadMethod } from '../../traffic/kept-headers.ts';
import { openRecorder, type TrafficRecorder } from '../../traffic/recorder.ts';
import { learnTrafficSecrets } from '../../traffic/secrets.ts';
import type { Skipped } from '../../traffic/skipping.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { usesDatabases } from '../../../run/phases/unused-databases.ts';
import { beginRedaction } from '../../../run/recording/redaction.ts';
import { incompleteNameOf, saveRecording } from './recording-file.ts';
import { isStore } from './refusals.ts';
import { runTests } from './run-tests.ts';
import { type SystemOptions, serveSystem } from './serve-system.ts';
import { recordedServiceOf } from './test-environment.ts';

export interface RecordTrafficOptions extends SystemOptions {
  readonly file: string;
  readonly port: number | undefined;
  /** Without one, the recording lasts until `signal` aborts. */
  readonly command: readonly string[] | undefined;
  readonly onListening: (url: string) => void;
  readonly onOutput: (line: string) => void;
  /** Called if anything was recorded, also if the command has failed. */
  readonly onSaved: (recording: SavedRecording) => void;
}

export interface SavedRecording {
  readonly file: string;
  /** Whether a file of that name existed. */
  readonly hasReplaced: boolean;
  /** False if the command has failed or was interrupted. */
  readonly isComplete: boolean;
  readonly requestCount: number;
  /** The requests whose method is not that of a read. */
  readonly writeCount: number;
  readonly skipped: readonly Skipped[];
}

/** Resolves when the cluster has stopped. */
export async function recordTraffic(plan: Plan, options: RecordTrafficOptions): Promise<void> {
  using _redaction = beginRedaction(plan, options.definitions);
  redactArguments(options.command ?? []);
  await serveSystem(plan, options, async (run, scratchFolder) => {
    await requireOwnDatabases(run);
    run.cluster.nodes.onUnexpectedExit((node, how, error, outcome) => {
      if (outcome !== 'finished')
        options.onWarning?.(`${node} exited with ${how}${error ? `: ${error}` : ''}`);
    });
    await recordAndSave(run, join(scratchFolder, 'traffic.har'), options);
  });
}

/** The check at a node's start is skipped if a job has yet to create the account. */
async function requireOwnDatabases({ cluster, resolved, guard }: ActiveRun): Promise<void> {
  const { topology, nodes } = cluster;
  for (const node of nodes.ids) {
    if (!isStore(roleAt({ system: resolved.system, topology }, node))) continue;
    const foreignPath = cluster.foreignPathOf?.(node);
    try {
      await guard!.check({ node, address: nodes.address!(node), foreignPath }, 'after-set-up');
    } catch (error) {
      throw error instanceof Unexplorable ? environmentError(error.message) : error;
    }
  }
}

async function requireUsedDatabases(run: ActiveRun): Promise<void> {
  if (await usesDatabases({ ...run, signal: run.stopNow }, run.interpreter)) return;
  throw usageError(
    'the service has accepted a write without using a database that dsp started, so it may be changing yours',
    "give it the URL of the database's role, in the environment of its own role",
  );
}

/** Only a finished file leaves `draft`. */
async function recordAndSave(
  run: ActiveRun,
  draft: string,
  options: RecordTrafficOptions,
): Promise<void> {
  let requestCount = 0;
  let writeCount = 0;
  let hasCheckedDatabases = false;
  // The file's origin is the recorder's URL, which is known only once it listens.
  const writing = Promise.withResolvers<HarWriter>();
  const recorder = await openRecorder({
    ...recordedServiceOf(run.cluster, run.resolved.system),
    port: options.port,
    signal: run.stopNow,
    async record(forward) {
      const entry = await forward();
      if (entry === undefined) return;
      learnTrafficSecrets(entry.request, entry.response);
      await (await writing.promise).add(entry);
      requestCount++;
      if (isReadMethod(entry.request.method)) return;
      writeCount++;
      if (hasCheckedDatabases || entry.response.status >= 400) return;
      hasCheckedDatabases = true;
      await requireUsedDatabases(run);
    },
  });
  let isComplete = false;
  try {
    await using _recorder = recorder;
    writing.resolve(HarWriter.create(draft, recorder.url));
    await writing.promise;
    options.onListening(recorder.url);
    await produceTraffic(run, recorder, options);
    await recorder[Symbol.asyncDispose]();
    isComplete = !run.cluster.lost.aborted;
  } finally {
    await (await writing.promise).close();
    if (requestCount > 0) {
      const mayReplace = isComplete || !existsSync(options.file);
      const file = mayReplace ? options.file : incompleteNameOf(options.file);
      const hasReplaced = existsSync(file);
      await saveRecording(file, draft);
      options.onSaved({
        file,
        hasReplaced,
        isComplete,
        requestCount,
        writeCount,
        skipped: recorder.skipped,
      });
    }
  }
}

function produceTraffic(
  run: ActiveRun,
  recorder: TrafficRecorder,
  { command, onOutput }: RecordTrafficOptions,
): Promise<void> {
  const { signal } = run;
  if (command !== undefined)
    return runTests(run, command, { recorder, folder: process.cwd(), signal, onOutput });
  const ended = AbortSignal.any([signal, recorder.failed]);
  return new Promise((resolve) => {
    if (ended.aborted) resolve();
    ended.addEventListener('abort', () => resolve());
  });
}
