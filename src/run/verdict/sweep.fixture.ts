/** Judges the history of a small sweep of a service. */
import { nemesis, phase } from '../../../checkers/availability/history.fixture.ts';
import { historyOf, type RecordedEntry } from '../../../checkers/check-history.ts';
import { makeChecker } from '../../../checkers/registry.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import { traceOf } from '../../core/model/trace.ts';
import { defaultBudget } from '../../core/seams/checker.ts';
import { runChecks } from '../../judge/run-checks.ts';
import { verdictSchema } from '../../store/verdict-schema.ts';
import { simPlan } from '../plan/plan.fixture.ts';
import { verdictFrom } from './verdict-from.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';

export const steps = [
  { id: 'calm', fault: 'calm', target: '' },
  { id: 'kill:db', fault: 'kill', target: 'db' },
  { id: 'slow:api:db', fault: 'slow', target: 'api → db' },
];
const failover = {
  id: 'failover:db',
  fault: 'failover',
  target: 'db',
  why: 'most services fail it',
  flags: '--nemesis failover',
};

export const order = (id: number, error?: string): RecordedEntry[] => [
  { process: id, type: 'invoke', f: 'order', value: id },
  { process: id, f: 'order', value: null, type: 'ok', ...(error && { type: 'info', error }) },
];

export interface Step {
  /** Further fields of the marks `sweep-step` and `sweep-planned`. */
  readonly started?: object;
  readonly planned?: object;
  readonly fault?: string;
  readonly ids?: readonly number[];
  readonly during?: readonly RecordedEntry[];
  readonly invariant?: object;
  readonly hit?: boolean;
  readonly ended?: object | false;
}

/** Step n has order n, and passes unless it is changed. */
const entriesOf = (
  { fault, ids, during = [], invariant, hit = true, ended, started, planned }: Step,
  at: number,
) => [
  ...phase('sweep-step', { ...steps[at], ...(fault && { fault }), ...started }),
  ...(at === 0 ? [] : nemesis('start', 'ok', { effect: 'pending' })),
  ...order(at),
  ...during,
  ...(at === 0 ? [] : nemesis('stop', 'ok', { effect: { hit, why: 'no traffic' } })),
  ...phase('once', { action: 'order', ids: ids ?? [0, 1, 2].slice(0, at + 1) }),
  ...phase('invariant', { name: 'stock', ...invariant }),
  ...(ended === false
    ? []
    : phase('sweep-step-ended', { recoverySeconds: 0.5, isInspected: true, ...ended })),
  ...(at === 0
    ? phase('sweep-planned', {
        steps: steps.slice(1),
        latencyMs: 1,
        notTried: [failover],
        ...planned,
      })
    : []),
];

export const judged = (...ran: readonly Step[]): Promise<VerdictFile> =>
  judgedUnder(simPlan(), ran);

/** `given` are the results of further checks. */
export async function judgedUnder(
  plan: Plan,
  ran: readonly Step[],
  given: readonly CheckResult[] = [],
): Promise<VerdictFile> {
  const history = historyOf([
    ...phase('load'),
    ...ran.flatMap(entriesOf),
    ...phase('heal'),
    ...phase('done'),
  ]);
  const checkers = [
    'once',
    'service-invariants',
    'actions',
    'availability',
    'unexpected-exits',
  ].map((checker) => makeChecker({ checker }));
  const results: CheckResult[] = [...given];
  await runChecks(
    checkers,
    { history, trace: traceOf([]), nodes: [] },
    defaultBudget,
    ({ result }) => void results.push(result),
  );
  return verdictSchema.parse({ ...verdictFrom(plan, history, results, 0), recheck: '' });
}
