/** Turns `once` and `invariants` into inspections. */
import { compareEffects } from '../../../../checkers/actions/effects.ts';
import { shownList } from '../../../../checkers/claims/shown.ts';
import type { Key } from '../../../core/history/entry.ts';
import type {
  Inspection,
  InspectionContext,
  InspectionResult,
} from '../../../core/seams/inspection.ts';
import type { Surroundings } from '../../../core/seams/surroundings.ts';
import { shown } from '../../../core/text/shown.ts';
import type { ActionsDefinition, CheckContext, ServiceInvariant } from './define-actions.ts';
import { HttpConnections } from './http.ts';
import { serviceNodes } from './nodes.ts';
import { bugOf, failedAssertionOf } from './thrown.ts';

type Check = (context: CheckContext<string, Key>) => unknown;
type Call = (check: Check, context: InspectionContext) => Promise<unknown>;

/** They have state, so each run needs its own. */
export function inspectionsOf(
  { once = {}, invariants = {}, headers = {} }: ActionsDefinition,
  surroundings: Surroundings,
): readonly Inspection[] {
  const call: Call = async (check, { nodes, node, options, operations, signal }) => {
    const connections = new HttpConnections(nodes[node], surroundings);
    try {
      const http = connections.http({ headers, signal });
      return await check({ http, nodes: serviceNodes(nodes), options, operations, signal });
    } finally {
      connections.close();
    }
  };
  return [
    ...Object.entries(once).map(([action, read]) => onceInspection(action, read!, call)),
    ...Object.entries(invariants).map(([name, given]) => invariantInspection(name, given, call)),
  ];
}

function onceInspection(action: string, read: Check, call: Call): Inspection {
  /** Seed data, for example. */
  let atStart: readonly number[] = [];
  return {
    name: `once.${action}`,
    underLoad: false,
    async begin(context) {
      const returned = await call(read, context);
      if (wrongShapeOf(returned) === undefined) atStart = returned as number[];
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
      return inspectEffects(action, without(returned as number[], atStart), context);
    },
  };
}

function inspectEffects(
  action: string,
  ids: number[],
  { operations }: InspectionContext,
): InspectionResult {
  const { repeated, refused, missing, foreign } = compareEffects(action, ids, operations);
  const record: Extract<InspectionResult, { state: 'holds' }>['record'] = (note, circumstances) =>
    note('once', { action, ids, ...circumstances });
  const list = (actions: readonly { id: number }[]) => shownList(actions.map(({ id }) => id));
  const broken = { state: 'broken', missing: missing.length, record } as const;
  if (repeated.length > 0)
    return { ...broken, problem: `returns ${list(repeated)} more than once` };
  if (refused.length > 0)
    return { ...broken, problem: `returns ${list(refused)}, which had failed` };
  if (foreign.length > 0) {
    const problem = `returns ${shownList(foreign)}, and no action had such an id`;
    return { state: 'broken', problem, record };
  }
  if (missing.length === 0) return { state: 'holds', record };
  const problem = `does not return ${list(missing)}, which succeeded (it returns ${shown(ids)})`;
  return { state: 'late', problem, missing: missing.length, record };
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

function invariantInspection(
  name: string,
  given: ServiceInvariant<string, Key>,
  call: Call,
): Inspection {
  const { check, during = false } = typeof given === 'function' ? { check: given } : given;
  return {
    name: `the invariant "${name}"`,
    underLoad: during,
    async inspect(context) {
      try {
        // `() => balance >= 0` would otherwise hold whatever the balance is.
        if (typeof (await call(check, context)) === 'boolean')
          return { state: 'mistaken', problem: 'returned a boolean; it must use assert' };
        return { state: 'holds', record: (note, more) => note('invariant', { name, ...more }) };
      } catch (thrown) {
        const failure = failedAssertionOf(thrown);
        if (failure === undefined) return mistakeOf(thrown);
        return {
          state: during ? 'broken' : 'late',
          problem: `fails: ${failure.message}${failure.origin ? ` (${failure.origin})` : ''}`,
          record: (note, more) => note('invariant', { name, failure, ...more }),
        };
      }
    },
  };
}

/** Rethrows an error that may go away, such as a lost connection. */
function mistakeOf(thrown: unknown): InspectionResult {
  const bug = bugOf(thrown);
  if (bug === undefined) throw thrown;
  return { state: 'mistaken', problem: `threw ${bug}` };
}
