/** Connects the interpreter to a cluster's clients and nemeses, for all phases of a run. */
import { measured } from '../../../nemeses/measured.ts';
import { isNemesis } from '../../core/history/entry.ts';
import { classify } from '../../core/model/error-registry.ts';
import { type Rules, rulesOf } from '../../core/model/rules.ts';
import { type Clients, clientsOf } from '../clients/clients.ts';
import { type Interpreter, openInterpreter } from '../interpreter/interpreter.ts';
import { type ActionsRun, actionsRun } from './actions-run.ts';
import { observations, type Observations } from './observations.ts';
import type { Stage } from './stage.ts';
import { type Trials, trialsOf } from './trials.ts';

export interface Running extends Stage {
  readonly rules: Rules;
  readonly interpreter: Interpreter;
  readonly clients: Clients;
  readonly seen: Observations;
  readonly trials: Trials;
  /** Only for a workload of actions. */
  readonly actions: ActionsRun | undefined;
}

/** The caller disposes of the interpreter. */
export function openRun(stage: Stage): Running {
  const { plan, cast, cluster, program, originNs, record } = stage;
  const rules = rulesOf(plan);
  const seen = observations(cast.workload);
  const actions = actionsRun(stage, (): Interpreter => interpreter);
  const clients = clientsOf(cluster, cast, plan, stage.ofUser?.errors.sink, actions?.note);
  const nemeses = rules.faultEffects ? cast.nemeses.map(measured) : cast.nemeses;
  const families = new Map(nemeses.map((nemesis) => [nemesis.family, nemesis]));
  const interpreter = openInterpreter({
    clientThreads: plan.concurrency,
    nemeses: [...families.keys()],
    clock: cluster.clock,
    originNs,
    operationTimeoutMs: plan.operationTimeoutMs,
    openClient(process: number, thread: number) {
      program?.gate.opens(thread);
      return clients.open(process, thread);
    },
    mayOpen: (thread: number) => program?.gate.mayOpen(thread) ?? true,
    classify,
    async applyNemesis(family, operation) {
      const nemesis = families.get(family)!;
      return operation.f === 'start'
        ? nemesis.apply(operation, cluster, clients.faults)
        : nemesis.heal(cluster, clients.faults);
    },
    record(entry) {
      seen.note(entry);
      actions?.log.note(entry);
      if (isNemesis(entry.process) && entry.type !== 'invoke') clients.faultChanged();
      record(entry);
    },
  });
  return { ...stage, rules, interpreter, clients, seen, trials: trialsOf(plan, cast), actions };
}
