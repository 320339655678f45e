/**
 * Default settings for `--bug`. Each bug that is planted in dsp's demo systems declares the
 * workload and faults that expose it, so the user need not name them.
 */
import { patternNamed } from '../../../nodes/patterns/registry.ts';
import type { CompleteConfig } from '../../config/schema.ts';
import type { PlantedBug } from '../../core/seams/pattern.ts';
import type { BugTrigger } from '../../core/seams/system.ts';
import { familiesOf } from './families.ts';

export type BugSettings = Pick<CompleteConfig, 'system' | 'workload' | 'nemesis' | 'option'> &
  Partial<Pick<CompleteConfig, 'faultSeconds'>>;

/**
 * The system, workload, fault and options that expose these bugs. The first bug decides, and the
 * options of all are merged. Undefined if no bug is known.
 */
export function triggerSettings(bugs: readonly string[], runtime: string): BugSettings | undefined {
  const [first, ...others] = bugs.flatMap((id) => settingsOfBug(id, runtime));
  if (first === undefined) return undefined;
  const options = [first, ...others].map(({ option }) => option);
  return { ...first, option: Object.assign({}, ...options.toReversed()) as BugSettings['option'] };
}

function settingsOfBug(id: string, runtime: string): readonly BugSettings[] {
  const [name = '', bugName = ''] = id.split('/');
  const pattern = patternNamed(name);
  const bugs: Readonly<Record<string, PlantedBug<unknown>>> = pattern?.bugs ?? {};
  if (pattern === undefined || !Object.hasOwn(bugs, bugName)) return [];
  const { shows } = bugs[bugName]!;
  // The first entry exposes the bug soonest.
  const [nemesis = []] = triggerNemeses(shows, runtime);
  return [
    {
      system: pattern.system,
      workload: shows.workload ?? pattern.workload,
      nemesis: [...nemesis],
      option: { ...pattern.options, ...shows.options },
      ...(shows.faultSeconds === undefined ? {} : { faultSeconds: [...shows.faultSeconds] }),
    },
  ];
}

/**
 * The nemeses that expose the bug, one or several together, without those that the runtime does not
 * support.
 */
export function triggerNemeses(
  { under }: BugTrigger,
  runtime: string,
): readonly (readonly string[])[] {
  const families = familiesOf(runtime, 'program');
  return under
    .map((combination) => combination.split('+'))
    .filter((combination) => combination.every((family) => families.includes(family)));
}
