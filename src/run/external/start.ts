/**
 * Starts a run's cluster. If it has nodes that dsp did not start, or custom nemeses, it gets a
 * ledger: a record on disk of the faults that must be undone however the run ends.
 */
import type { Plan } from '../../core/model/plan.ts';
import { hasExternalRoles } from '../../core/model/roles.ts';
import type { Cluster, ClusterSpec, Runtime } from '../../core/seams/runtime.ts';
import { openLedger } from '../../runtimes/external/ledger.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { newKeyPrefix } from './key-prefix.ts';
import { previewOf } from './preview.ts';

interface StartOptions {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly runtime: Runtime;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Disposal undoes the external faults before it stops anything. */
export async function startWithLedger(
  spec: ClusterSpec,
  { plan, resolved, runtime, log, signal }: StartOptions,
): Promise<Cluster> {
  const { system, runFolder } = spec;
  const isExternal = hasExternalRoles(system);
  if (!isExternal && !resolved.nemeses.some(({ custom }) => custom))
    return runtime.start(spec, signal);
  for (const line of previewOf(plan, resolved)) log(line);
  const nodes = Object.values(system.roles).flatMap(({ external = {} }) => Object.values(external));
  const endpoints = nodes.map(({ endpoint }) => endpoint);
  await using starting = new AsyncDisposableStack();
  const ledger = starting.use(openLedger(runFolder, endpoints, log));
  const cluster = starting.use(await runtime.start({ ...spec, ledger }, signal));
  starting.defer(() => ledger.undoAll());
  const keyPrefix = isExternal && system.keyPrefix !== false ? newKeyPrefix() : undefined;
  if (keyPrefix !== undefined) log(`every key of this run begins with ${keyPrefix}`);
  const started = starting.move();
  return {
    ...cluster,
    ledger,
    ...(keyPrefix !== undefined && { keyPrefix }),
    lost: AbortSignal.any([cluster.lost, ledger.failed]),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
