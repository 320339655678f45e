/** Summarises a sweep: its steps by role and kind of fault, and its longest outage. */
import { accountOf, type CountedStep } from '../../core/findings/sweep-account.ts';
import { isCalm, type StepResult } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import { kindOf, parseStepId, scopeWordsOf } from '../../core/model/step-id.ts';
import { grouped } from '../../core/text/numbers.ts';

/** The columns that every table has, each with the words in the names of its steps. */
const basicKinds = {
  crash: /\b(kill|restart|succession)\b/,
  'power loss': /\b(power-loss|crash-images|write-during-sync)\b/,
  pause: /\bpause\b/,
  network: /\b(partition|cut|link|reply|reset|outage|unreachable|catch-up|name|address)\b|^slow$/,
  clock: /\bclock\b/,
  disk: /\b(disk|sync|file|bit)\b/,
};
/** `mixed` is several faults together, and `other` an action, an upgrade or a duplicate. */
const furtherKinds = ['restart', 'mixed', 'other'];
/** They stop the nodes gracefully, so they say nothing about a crash. */
const gracefulSteps = new Set(['restart', 'restart-in-turn']);

const rolesMax = 6;
const noSteps = '–';

/**
 * The header and the rows. A cell counts the steps that passed, as `2/3` if some that were
 * planned did not. Empty if the sweep had fewer than two faults.
 */
export function faultMatrix(sweep: readonly StepResult[], plan: Pick<Plan, 'roles'>): string[][] {
  const steps = accountOf(sweep).filter(({ row }) => !isCalm(row) && row.outcome !== 'not-tried');
  if (steps.length < 2) return [];
  const kinds = [
    ...Object.keys(basicKinds),
    ...furtherKinds.filter((kind) => steps.some(({ row }) => columnOf(row) === kind)),
  ];
  const rows = stepsByRole(steps, plan).map(([role, ofRole]) =>
    [role].concat(kinds.map((kind) => cellOf(ofRole.filter(({ row }) => columnOf(row) === kind)))),
  );
  return [['steps passed', ...kinds], ...rows];
}

/** Undefined if no request failed, and for verdicts without `outageSeconds`. */
export function outageText(sweep: readonly StepResult[]): string | undefined {
  const [longest] = sweep.toSorted((a, b) => (b.outageSeconds ?? 0) - (a.outageSeconds ?? 0));
  if (longest?.outageSeconds === undefined) return undefined;
  const seconds = Math.max(0.1, longest.outageSeconds).toFixed(1);
  return `the longest was ${seconds} s with no request served, in step ${longest.id}`;
}

function columnOf(step: StepResult): string {
  const id = parseStepId(step.id);
  if (id.form === 'point') return id.way === 'fail' || id.way === 'hold' ? 'disk' : 'power loss';
  if (id.parts.length > 1) return 'mixed';
  const name = kindOf(id);
  if (gracefulSteps.has(name)) return 'restart';
  const [kind] = Object.entries(basicKinds).find(([, words]) => words.test(name)) ?? [];
  return kind ?? (step.isScenario ? 'mixed' : 'other');
}

/** A fault of a link counts for the role that is called, which its id names last. */
function stepsByRole(
  steps: readonly CountedStep[],
  plan: Pick<Plan, 'roles'>,
): [role: string, steps: CountedStep[]][] {
  const roles = plan.roles?.map(({ name }) => name) ?? ['leader', 'follower'];
  const roleOf = (step: CountedStep): string | undefined => {
    const id = parseStepId(step.id);
    // A file may be in a folder that is named after its role, and a target may be `leader-alone`.
    const words = [...scopeWordsOf(id), ...(id.form === 'point' ? [id.files] : [])];
    return words
      .flatMap((word) => word.split(plan.roles ? '/' : '-'))
      .findLast((word) => roles.includes(word));
  };
  const byRole = Map.groupBy(steps, roleOf);
  const hit = roles.filter((role) => byRole.has(role));
  const shown = hit.slice(0, hit.length > rolesMax ? rolesMax - 1 : rolesMax);
  const others = hit.slice(shown.length);
  const rows: [string, CountedStep[]][] = [
    ...shown.map((role): [string, CountedStep[]] => [role, byRole.get(role)!]),
    [`${others.length} more roles`, others.flatMap((role) => byRole.get(role)!)],
    [plan.roles ? 'any role' : 'cluster', byRole.get(undefined) ?? []],
  ];
  return rows.filter(([, ofRole]) => ofRole.length > 0);
}

function cellOf(steps: readonly CountedStep[]): string {
  if (steps.length === 0) return noSteps;
  const passed = steps.filter(({ status }) => status === 'passed').length;
  return passed === steps.length ? grouped(passed) : `${grouped(passed)}/${grouped(steps.length)}`;
}
