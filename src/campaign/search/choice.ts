/** A choice is one thing that a run of a search has drawn. What it has not drawn stays as it is. */
import { DspError, usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { stormId, sweepMix, sweepMixLoad } from '../../core/model/storm-mix.ts';
import { sweepRounds } from '../../core/model/sweep-tries.ts';
import { calmStep, sweepOnly } from '../../core/model/sweep.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { makePlan, withDefaultOptions } from '../../run/plan/plan.ts';
import { asSearchPart } from '../../run/plan/sweep-settings.ts';
import type { DrawnWorkload } from '../variation.ts';

/** A `setting` is an option of the server, and a `load` one of the workload. */
export type ChoiceKind =
  | 'workload'
  | 'nodes'
  | 'clients'
  | 'rate'
  | 'setting'
  | 'load'
  | 'shape'
  | 'fault'
  | 'step';

export interface Choice {
  readonly kind: ChoiceKind;
  /** For an option, `NAME=VALUE`. */
  readonly value: string;
}

export type Draw = readonly Choice[];

/** What the plan of a draw is made from. */
export interface DrawBase {
  /** The first round's, without its shard and its further workloads. */
  readonly plan: Plan;
  readonly definitions: Definitions;
  /** By the value of their choice. */
  readonly workloads: ReadonlyMap<string, DrawnWorkload>;
  readonly clientsPerNode: number | undefined;
}

export const choicesOf = (kind: ChoiceKind, values: readonly (string | number)[]): Choice[] =>
  values.map((value) => ({ kind, value: String(value) }));

export const nameOfChoice = ({ kind, value }: Choice): string => `${kind} ${value}`;

export const valuesIn = (draw: Draw, ...kinds: readonly ChoiceKind[]): string[] =>
  draw.filter(({ kind }) => kinds.includes(kind)).map(({ value }) => value);

export const optionNameIn = (value: string): string => value.split('=', 1)[0]!;

/** As it reads after "needs". */
export function choiceText({ kind, value }: Choice): string {
  const counted = (noun: string): string => (value === '1' ? `one ${noun}` : `${value} ${noun}s`);
  switch (kind) {
    case 'nodes':
      return counted('node');
    case 'clients':
      return counted('client');
    case 'rate':
      return `${value} operations a second`;
    case 'workload':
    case 'step':
      return `the ${kind} ${value}`;
    case 'shape':
      return `the load shape ${value}`;
    case 'setting':
    case 'load':
    case 'fault':
      return value;
  }
}

/** Several steps run twice, so that each also follows the others. */
const roundsOfSteps = '2';

/** Throws a usage error if the choices do not suit each other. */
export function planOfDraw(base: DrawBase, draw: Draw, seed: string): Plan {
  const { format: _format, version: _version, ...whole } = base.plan;
  const [workload] = valuesIn(draw, 'workload').map((name) => base.workloads.get(name));
  const [nodes = whole.nodes] = valuesIn(draw, 'nodes').map(Number);
  const [clients] = valuesIn(draw, 'clients').map(Number);
  const [rate] = valuesIn(draw, 'rate').map(Number);
  if (workload === undefined && valuesIn(draw, 'workload').length > 0)
    throw usageError('the search does not draw this workload');
  const drawnOptions = valuesIn(draw, 'setting', 'load').map((each) => {
    const name = optionNameIn(each);
    return [name, each.slice(name.length + 1)] as const;
  });
  // A sweep chooses these itself, unless they count as given.
  const fixed = [...(clients ? ['concurrency'] : []), ...(rate ? ['rate'] : [])];
  const settings = {
    ...whole,
    seed,
    nodes,
    workload: workload?.workload ?? whole.workload,
    concurrency: clients ?? (base.clientsPerNode ? nodes * base.clientsPerNode : whole.concurrency),
    rateOpsPerSec: rate ?? whole.rateOpsPerSec,
    given: { ...whole.given, settings: [...(whole.given?.settings ?? []), ...fixed] },
    options: { ...Object.fromEntries(drawnOptions), ...faultOptionsOf(draw) },
  };
  const inherited = { ...whole.options, ...workload?.options };
  const options = withDefaultOptions(settings, inherited, base.definitions);
  return asSearchPart(makePlan({ ...settings, options }, base.definitions), 'draw');
}

export function tryPlanOfDraw(base: DrawBase, draw: Draw, seed: string): Plan | undefined {
  try {
    return planOfDraw(base, draw, seed);
  } catch (thrown) {
    if (thrown instanceof DspError) return undefined;
    throw thrown;
  }
}

function faultOptionsOf(draw: Draw): Record<string, string> {
  const [steps, faults, shapes] = (['step', 'fault', 'shape'] as const).map((kind) =>
    valuesIn(draw, kind),
  ) as [string[], string[], string[]];
  if (faults.length > 0)
    return {
      [sweepOnly]: stormId,
      [sweepMix]: faults.join(),
      ...(shapes.length > 0 && { [sweepMixLoad]: shapes.join() }),
    };
  if (shapes.length > 0) throw usageError('only a mix of faults shapes its load');
  return {
    [sweepOnly]: steps.join() || calmStep.id,
    ...(steps.length > 1 && { [sweepRounds]: roundsOfSteps }),
  };
}
