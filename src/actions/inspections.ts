/** Turns `once` and `invariants` into inspections. */
import { compareEffects } from '../../checkers/actions/effects.ts';
import { shownList } from '../../checkers/claims/shown.ts';
import type { Inspection, InspectionContext, InspectionResult } from '../core/seams/inspection.ts';
import { shown } from '../core/text/shown.ts';
import { type Call, type Check, checkCall, loggedInCall, mistakeOf } from './check-call.ts';
import { InvariantInspection } from './invariant.ts';
import { invariantQuery, onceQuery } from './queries.ts';
import type { RunState } from './run-state.ts';

export function inspectionsOf(state: RunState): readonly Inspection[] {
  const { once = {}, invariants = {} } = state.definition;
  const anonymous = checkCall(state);
  const loggedIn = loggedInCall(state);
  return [
    ...Object.entries(once).map(([action, read]) =>
      typeof read === 'string'
        ? onceInspection(action, onceQuery(state, action, read), anonymous)
        : onceInspection(action, read!, loggedIn),
    ),
    ...Object.entries(invariants).map(([title, given]) => {
      const { check, during = false } = typeof given === 'object' ? given : { check: given };
      return typeof check === 'string'
        ? new InvariantInspection(
            title,
            invariantQuery(state, title, check),
            during,
            anonymous,
            check,
          )
        : new InvariantInspection(title, check, during, loggedIn);
    }),
  ];
}

function onceInspection(action: string, given: Check, call: Call): Inspection {
  /** The ids that each instance returned before the first action, such as seed data. */
  const atStart = new Map<string, readonly number[]>();
  // A list that is built from outcomes or results cannot have the actions that did not return.
  let readsOutcomes = false;
  const read: Check = (context) =>
    given({
      ...context,
      get operations() {
        readsOutcomes = true;
        return context.operations;
      },
    });
  return {
    name: `once.${action}`,
    underLoad: false,
    async begin(context) {
      const returned = await call(read, context);
      if (wrongShapeOf(returned) === undefined) atStart.set(context.node, returned as number[]);
    },
    async inspect(context) {
      let returned: unknown;
      try {
        returned = await call(read, context);
      } catch (thrown) {
        return mistakeOf(thrown);
      }
      const problem = wrongShapeOf(returned);
      if (problem !== undefined) return { state: 'mistaken', problem };
      const seeded = atStart.get(context.node) ?? atStart.values().next().value ?? [];
      const coversReadBacks = context.rules.strictChecks && !readsOutcomes;
      return inspectEffects(
        action,
        without(returned as number[], seeded),
        coversReadBacks,
        context,
      );
    },
  };
}

function inspectEffects(
  action: string,
  ids: number[],
  coversReadBacks: boolean,
  { operations, rules }: InspectionContext,
): InspectionResult {
  const { repeated, refused, missing, foreign } = compareEffects(
    action,
    ids,
    operations,
    coversReadBacks,
  );
  // A saga may refuse an action first, and undo its steps later.
  const awaitsUndo = rules.alwaysInspects && refused.length > 0 && foreign.length === 0;
  const settings = {
    ...(coversReadBacks && { coversReadBacks }),
    ...(awaitsUndo && { awaitsUndo }),
  };
  const record: Extract<InspectionResult, { state: 'holds' }>['record'] = (note, circumstances) =>
    note('once', { action, ids, ...settings, ...circumstances });
  const list = (actions: readonly { id: number }[]) => shownList(actions.map(({ id }) => id));
  const backlog = missing.length + (awaitsUndo ? refused.length : 0);
  const broken = { state: 'broken', missing: backlog, record } as const;
  if (repeated.length > 0)
    return { ...broken, problem: `returns ${list(repeated)} more than once` };
  if (refused.length > 0)
    return {
      ...broken,
      state: awaitsUndo ? 'late' : 'broken',
      problem: `returns ${list(refused)}, which had failed`,
    };
  if (foreign.length > 0) {
    const problem = `returns ${shownList(foreign)}, and no action had such an id`;
    return { state: 'broken', problem, record };
  }
  if (missing.length === 0) return { state: 'holds', record };
  const problem = `does not return ${list(missing)}, which succeeded (it returns ${shown(ids)})`;
  return { state: 'late', problem, missing: backlog, mayHaveExpired: true, record };
}

function wrongShapeOf(returned: unknown): string | undefined {
  if (!Array.isArray(returned)) return `must return a list of ids, and returned ${shown(returned)}`;
  const at = returned.findIndex((id) => typeof id !== 'number' || !Number.isFinite(id));
  if (at === -1) return undefined;
  const wrong: unknown = returned[at];
  const what = typeof wrong === 'number' || wrong === undefined ? String(wrong) : shown(wrong);
  const hint = /^(string|bigint)$/.test(typeof wrong) ? ': convert each with Number()' : '';
  return `must return numbers, and returned ${typeof wrong === 'string' ? 'the string ' : ''}${what}${hint}`;
}

/** Removes each of `taken` once. */
function without(ids: readonly number[], taken: readonly number[]): number[] {
  const left = new Map<number, number>();
  for (const id of taken) left.set(id, (left.get(id) ?? 0) + 1);
  return ids.filter((id) => !((left.get(id) ?? 0) > 0 && left.set(id, left.get(id)! - 1)));
}
