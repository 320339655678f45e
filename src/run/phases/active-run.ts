/** Connects the interpreter to a cluster's clients and nemeses, for all phases of a run. */
import { measured } from '../../../nemeses/measured.ts';
import { type Entry, isNemesis } from '../../core/history/entry.ts';
import { classify } from '../../core/model/error-registry.ts';
import { type Rules, rulesOf } from '../../core/model/rules.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { firstTimeoutMs, threadCount } from '../sweep/calibration.ts';
import { type Clients, clientsOf } from '../clients/clients.ts';
import { type Interpreter, openInterpreter } from '../interpreter/interpreter.ts';
import { type ActionsRun, actionsRun } from './actions-run.ts';
import { trackObservations, type Observations } from './observations.ts';
import type { RunContext } from './run-context.ts';
import { type Trials, trialsOf } from './trials.ts';

export interface ActiveRun extends RunContext {
  readonly rules: Rules;
  readonly interpreter: Interpreter;
  readonly clients: Clients;
  readonly observations: Observations;
  readonly trials: Trials;
  /** Only for an actions workload. */
  readonly actions: ActionsRun | undefined;
  /** Kept only in a sweep, whose length is bounded. */
  readonly history: readonly Entry[];
  /** Each receives every entry. */
  readonly listeners: Set<(entry: Entry) => void>;
}

/** The caller disposes of the interpreter. */
export function openRun(context: RunContext): ActiveRun {
  const { resolved, cluster, program, originNs, record } = context;
  const { sweep } = resolved;
  const plan = sweep
    ? { ...context.plan, concurrency: threadCount(sweep, clientNodes(cluster.topology).length) }
    : context.plan;
  const history: Entry[] = [];
  const listeners: ActiveRun['listeners'] = new Set(sweep && [(entry) => history.push(entry)]);
  const rules = rulesOf(plan);
  const observations = trackObservations(resolved.workload);
  const actions = actionsRun({ ...context, plan }, (): Interpreter => interpreter);
  const clients = clientsOf(
    cluster,
    resolved,
    plan,
    context.userCode?.errors.sink,
    actions?.note,
    actions?.workload,
  );
  const nemeses = rules.faultEffects ? resolved.nemeses.map(measured) : resolved.nemeses;
  const families = new Map(nemeses.map((nemesis) => [nemesis.family, nemesis]));
  const interpreter = openInterpreter({
    clientThreads: plan.concurrency,
    nemeses: [...families.keys()],
    clock: cluster.clock,
    originNs,
    operationTimeoutMs: sweep
      ? (sweep.operationTimeoutMs ?? firstTimeoutMs)
      : plan.operationTimeoutMs,
    openClient(process: number, thread: number) {
      program?.admission.claim(thread);
      return clients.open(process, thread);
    },
    mayOpen: (thread: number) => program?.admission.mayOpen(thread) ?? true,
    classify,
    async applyNemesis(family, operation) {
      const nemesis = families.get(family)!;
      return operation.f === 'start'
        ? nemesis.apply(operation, cluster, clients.faults)
        : nemesis.heal(cluster, clients.faults);
    },
    record(entry) {
      observations.note(entry);
      actions?.log.note(entry);
      if (isNemesis(entry.process) && entry.type !== 'invoke') clients.faultChanged();
      record(entry);
      for (const listener of listeners) listener(entry);
    },
  });
  return {
    ...context,
    plan,
    history,
    listeners,
    rules,
    interpreter,
    clients,
    observations,
    trials: trialsOf(plan, resolved),
    actions,
  };
}
