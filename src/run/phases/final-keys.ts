/**
 * Follows up on the final reads of a workload that reads key by key: it retries the keys that were
 * not read, and then tests that keys can still be written.
 *
 * The writes come after all reads, because a write would repair a key that has lost its value.
 */
import { onClients } from '../../core/generator/on-threads.ts';
import { inOrder, once } from '../../core/generator/operations.ts';
import { timeLimit } from '../../core/generator/time-limit.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import type { Key } from '../../core/history/entry.ts';
import { finalWrites, type KeyAccess, keysRetried } from '../../core/model/key-retries.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { ActiveRun } from './active-run.ts';
import { finalGenerator } from './generators.ts';
import { type RetryContext, retryKeys } from './key-retries.ts';

export interface FinalReadsDone {
  /** The position in the history at which the final reads began. */
  readonly beganAt: number;
  /** Whether every client had recovered. If not, failures are not specific to a key. */
  readonly hasRecovered: boolean;
  /** Reads these keys as the final reads did, at every node if they compare nodes. */
  readonly readAgain: (keys: readonly Key[]) => Promise<unknown>;
}

/** Far above the values of the load, trials and audits, and within a 32-bit integer. */
const firstValue = 100_000_000;
const finalWritesSecondsMax = 1;

export async function checkFinalKeys(run: ActiveRun, done: FinalReadsDone): Promise<void> {
  const { plan, resolved, observations, signal } = run;
  const { outcomes } = observations;
  if (signal.aborted) return;
  const context = retryContextOf(run, done.hasRecovered);
  const wasRead = (key: Key): boolean => outcomes.wasServed(key, 'read', done.beganAt);
  const keys = outcomes.readableKeys().toReversed();
  const unread = keys.filter((key) => !wasRead(key));
  const { failing, others } = splitByFailure(run, unread, 'read');
  await retryKeys(context, 'read', [...failing, ...others], (key) =>
    untilCompletion(({ type }) => type !== 'ok', finalGenerator(plan, resolved, [key])),
  );
  const readLate = failing.filter(wasRead);
  if (readLate.length > 0 && !signal.aborted) {
    renewSessions(run);
    await done.readAgain(readLate);
  }
  if (done.hasRecovered && !signal.aborted) await writeKeys(run, context, keys.filter(wasRead));
}

async function writeKeys(
  run: ActiveRun,
  context: RetryContext,
  keys: readonly Key[],
): Promise<void> {
  const { resolved, interpreter, clients, observations, signal } = run;
  const { finalWrite } = resolved.workload;
  const { outcomes } = observations;
  if (finalWrite === undefined) return;
  const { failing, others } = splitByFailure(run, keys, 'write');
  // A fault may leave a lock on a key that the load never writes again. Only servers get a write to
  // show that: dsp's own programs are also judged by their traces.
  const mayHideLocks = observations.hadFaults() && !usesEnv(resolved.system);
  const chosen = mayHideLocks ? [...failing, ...others] : failing;
  if (chosen.length === 0) return;

  interpreter.note(finalWrites);
  const beganAt = outcomes.position;
  let nextValue = firstValue;
  const write = (key: Key): OperationSpec => finalWrite(key, nextValue++);
  clients.setRoundRobin(false);
  renewSessions(run);
  const writes = timeLimit(finalWritesSecondsMax, inOrder(chosen.map(write)));
  await interpreter.interpret(onClients(writes), signal);
  const unwritten = chosen.filter((key) => !outcomes.wasServed(key, 'write', beganAt));
  const toRetry = splitByFailure(run, unwritten, 'write').failing;
  if (!signal.aborted) await retryKeys(context, 'write', toRetry, (key) => once(write(key)));
}

/** Separates the keys whose last read or write failed. */
function splitByFailure({ observations }: ActiveRun, keys: readonly Key[], access: KeyAccess) {
  const { failing = [], others = [] } = Object.groupBy(keys, (key) =>
    observations.outcomes.failuresOf(key, access).length > 0 ? 'failing' : 'others',
  );
  return { failing, others };
}

function retryContextOf(run: ActiveRun, hasRecovered: boolean): RetryContext {
  const { plan, cluster, interpreter, clients, observations, signal } = run;
  return {
    nodes: clientNodes(cluster.topology).length,
    threads: plan.concurrency,
    outcomes: observations.outcomes,
    clock: cluster.clock,
    boundSeconds: hasRecovered ? plan.recoveryBoundSeconds : undefined,
    run(generator, offset) {
      clients.pinToNodes(offset);
      renewSessions(run);
      return interpreter.interpret(generator, signal);
    },
    noteRound: (round) => interpreter.note(keysRetried, round),
    signal,
  };
}

/** Each new session is a new process, because session guarantees do not carry over to it. */
export function renewSessions({ clients, interpreter }: ActiveRun): void {
  clients.renew();
  interpreter.renewProcesses();
}
