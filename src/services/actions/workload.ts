/**
 * The entry point of this folder. It converts the user's validated definition of actions into a
 * `Workload`, the interface that the rest of dsp runs.
 */
import { isRead } from '../../../checkers/availability/kinds.ts';
import { realSurroundings, type Surroundings } from '../../core/seams/surroundings.ts';
import type { Workload, WorkloadRun, WorkloadRunContext } from '../../core/seams/workload.ts';
import { hasAssertions } from './returned.ts';
import { nothing } from '../../core/generator/step.ts';
import { checksOf, commonWorkloadFields } from '../../config/definitions/workload.ts';
import { actionsClient } from './client.ts';
import type { ActionsDefinition } from './define-actions.ts';
import { inspectionsOf } from './inspections.ts';
import { actionLoad, actionTrial } from './load.ts';
import { ActionRequests } from './requests/requests.ts';
import { hasCheckFunctions, RunState } from './run-state.ts';

/**
 * `path` locates the definition in error messages, and `system` names the system that it is bound
 * to, if any. `surroundings` supplies the network and the clock, which a simulation replaces.
 */
export function actionsWorkloadFrom(
  path: string,
  name: string,
  system: string | undefined,
  definition: ActionsDefinition,
  surroundings: Surroundings = realSurroundings,
): Workload {
  const { once = {}, invariants = {}, idempotent = [], checks = [] } = definition;
  const added = checksOf(name, checks);
  const inspected = [
    ...(Object.keys(once).length > 0 ? [{ checker: 'once' }] : []),
    ...(Object.keys(invariants).length > 0 ? [{ checker: 'service-invariants' }] : []),
  ];
  const checksNothing = inspected.length === 0 && !checksInActions(definition);
  return {
    ...commonWorkloadFields(path, name, system, definition),
    generator: ({ random, variation }) => actionLoad(definition, random, variation),
    // `recovery` is required, but never used here: `trial` performs every action once.
    recovery: () => nothing,
    trial: ({ random }, _unique, _phase, ordinal = 0) => actionTrial(definition, random, ordinal),
    refusalsMayLast: true,
    ...(definition.keys === 'fresh' && { usesFreshKeys: true }),
    ...(ignoresKeys(definition) && { mayGetNewKeys: true }),
    namesItsKeys: true,
    actions: Object.keys(definition.actions),
    readOnly: definition.readOnly ?? [],
    ...(Object.keys(definition.actions).some(isRead) && { mayOmitWrites: true }),
    finalReads: () => nothing,
    client: (_, session, context) => context!.run!.client(session, context!),
    openRun: (context) => runOf(new RunState(definition, context, surroundings), context),
    idempotent,
    intents: definition.effects ?? {},
    checks: () => [
      ...inspected,
      { checker: 'actions', ...(checksNothing && { options: { checksNothing } }) },
      ...added.checks(),
    ],
    ignoresResults: checks.length === 0,
    ownCheckers: added.ownCheckers,
  };
}

function runOf(state: RunState, run: WorkloadRunContext): WorkloadRun {
  const { setUp, login, prepare } = state.definition;
  const inspections = inspectionsOf(state);
  let requests: ActionRequests | undefined;
  return {
    inspections,
    requests: () => (requests ??= new ActionRequests(state, run, inspections)),
    ...((setUp ?? login ?? prepare) && { setUp: (signal) => state.setUp(signal) }),
    client: (session, context) => actionsClient(state, session, context),
    clientLimit: () => state.clientLimit,
    afterRecovery: () => state.reportRefusals(),
    tryPrepare: (key) => state.tryPrepare(key),
    queryRows: async (node, text) =>
      (await state.databases.query(text, [], node)).at(-1)?.rows ?? [],
    mailAt: (node) => state.common.nodes[node]!.messages(),
    ignoredData: state.definition.explore?.ignore ?? [],
    [Symbol.dispose]: () => (requests?.close(), state.close()),
  };
}

/**
 * Whether the actions check anything. If a helper hides their assertions, the user can declare that
 * with `checks: []`.
 */
const checksInActions = ({ actions, checks }: ActionsDefinition): boolean =>
  checks !== undefined || Object.values(actions).some(hasAssertions);

/** An invariant or a function may add up or read the default keys, so it must see no others. */
const ignoresKeys = (definition: ActionsDefinition): boolean =>
  definition.keys === undefined &&
  Object.keys(definition.invariants ?? {}).length === 0 &&
  !hasCheckFunctions(definition) &&
  !checksInActions(definition);
