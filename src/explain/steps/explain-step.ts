/**
 * Finds the descriptions of a step by its id. No configuration is loaded, so a part of the id that
 * is not a known target is taken for a name from the user's system, such as a role.
 */
import type { StepManual } from '../../sweep/step.ts';
import { type Explanation, optionalFact, type Topic } from '../explanation.ts';
import { explainComposed } from './composed.ts';
import { definitionFacts } from './definitions.ts';
import { outcomeFacts } from './outcomes.ts';
import { describeState, explainPoint, pointFaults, stateDescriptions } from './points.ts';
import { kindOfStep, stepTables } from './tables.ts';
import { describeTarget, targetNamesOf } from './targets.ts';

/** One of a description's ids, split at its colons. */
interface Form extends StepManual {
  readonly parts: readonly string[];
  readonly page: string;
  readonly isOfService: boolean;
}

const forms: readonly Form[] = Object.values(stepTables).flatMap((table) => {
  const common = { page: table.page, isOfService: table === stepTables.services };
  return table.steps.flatMap((step) =>
    step.ids.map((id) => ({ ...common, ...step, parts: id.split(':') })),
  );
});

export const steps: Topic = {
  title: 'steps',
  names: [
    ...forms.map(({ parts }) => parts.join(':')),
    ...Object.values(pointFaults).map(({ id }) => id),
  ],
  explain(id) {
    const point = explainPoint(id);
    if (point) return [point];
    const described = formsOf(id).map((form) => explanationOf(id, form));
    return described.length > 0 ? described : [explainComposed(id) ?? []].flat();
  },
};

export const crashStates: Topic = {
  title: 'states',
  names: [...stateDescriptions.keys()],
  explain(name) {
    const state = describeState(name);
    if (state === undefined) return [];
    const next = `End the name of a step at a point with \`@${name}\` to try only this state.`;
    return [
      {
        name,
        kind: 'state of a disk after a power loss',
        what: `It has this effect on unsynced changes: ${state.what}`,
        facts: [...optionalFact('finds', state.finds), ['next', next]],
        page: 'docs/reference/disks.md#what-a-power-loss-leaves',
      },
    ];
  },
};

/** The ids that a misspelt one may have meant: each kind with its other parts, and each target. */
export function stepsLike(id: string): string[] {
  const [kind = '', ...rest] = id.split(':');
  const withKinds = steps.names.map((name) => [kindOfStep(name), ...rest].join(':'));
  const withTargets = targetNamesOf(kind).map((target) =>
    [kind, ...rest.slice(0, -1), target].join(':'),
  );
  return [...withKinds, ...withTargets].filter((each) => steps.explain(each).length > 0);
}

const isPlaceholder = (part: string): boolean => /^[A-Z]+$/.test(part);
const endsInTarget = ({ parts }: Form): boolean =>
  parts.length > 1 && !isPlaceholder(parts.at(-1)!);

function formsOf(id: string): readonly Form[] {
  const [kind = '', ...rest] = id.split(':');
  const ofKind = formsOfKind(kind);
  const last = rest.at(-1);
  if (last === undefined) return ofKind;
  if (rest.includes('') || targetNamesOf(kind).some((target) => isSlip(last, target))) return [];
  const withTargets = describeTarget(kind, last) === undefined ? [] : ofKind.filter(endsInTarget);
  // `lost-reply:api:one` would be ambiguous, but a role is rarely named like a target.
  if (withTargets.length > 0) return narrowed(withTargets, ({ parts }) => parts.at(-1) === last);
  const withNames = ofKind.filter((form) => form.parts.length > 1 && !endsInTarget(form));
  return narrowed(withNames, ({ parts }) => parts.length === rest.length + 1);
}

/** `compact+kill` is a step of a custom fault, whose name dsp cannot know. */
function formsOfKind(kind: string): readonly Form[] {
  const named = (name: string) => forms.filter(({ parts }) => parts[0] === name);
  const own = named(kind);
  return own.length > 0 ? own : named(kind.replace(/^[^+]+\+/, 'ACTION+'));
}

/** The forms that pass the test, or all if none does. */
function narrowed(all: readonly Form[], test: (form: Form) => boolean): readonly Form[] {
  const passing = all.filter(test);
  return passing.length > 0 ? passing : all;
}

/**
 * Whether the word is the target with an inner letter dropped, doubled or swapped with the next.
 * An edit distance would be too wide: `kill:reader` and `kill:client` may well name roles.
 */
function isSlip(word: string, target: string): boolean {
  if (word === target || target.length < 5) return false;
  return Array.from({ length: target.length - 2 }, (_, index) => index + 1).some((at) => {
    const [before, letter, after] = [target.slice(0, at), target[at]!, target.slice(at + 1)];
    const slips = [after, letter + letter + after, after[0] + letter + after.slice(1)];
    return slips.some((slip) => before + slip === word);
  });
}

function explanationOf(id: string, form: Form): Explanation {
  const [kind = '', ...rest] = id.split(':');
  const isWhole = (rest.length > 0 || form.parts.length === 1) && !/\b[A-Z]{4,}\b/.test(id);
  const hasTarget = rest.length > 0 && endsInTarget(form);
  const hasFixedTarget = form.finds !== undefined;
  return {
    name: isWhole ? id : form.parts.join(':').replace(/:[a-z-]+$/, hasFixedTarget ? '$&' : ''),
    kind: 'step',
    what: withNames(form, kind, rest),
    facts: [
      ...optionalFact('role', hasTarget ? rest.slice(0, -1).join(':') : undefined),
      ...optionalFact('target', hasTarget ? describeTarget(kind, rest.at(-1)!) : undefined),
      ...optionalFact('finds', form.finds),
      ...optionalFact('patterns', form.patterns?.join(', ')),
      ...optionalFact('counts if', form.condition),
      ...definitionFacts(form.parts[0]!, form.isOfService),
      ...outcomeFacts(isWhole ? id : undefined),
    ],
    page: form.page,
  };
}

/** The description, with the names from the id in the place of its placeholders. */
function withNames({ what, parts }: Form, kind: string, rest: readonly string[]): string {
  const placeholders = parts.slice(1);
  const names = new Map([['ACTION', kind.split('+', 1)[0]!]]);
  for (const [at, placeholder] of placeholders.entries()) {
    // The last name takes the remainder, as in `crash-images:catch-up:follower`.
    const name = rest.slice(at, at === placeholders.length - 1 ? undefined : at + 1).join(':');
    if (name !== '') names.set(placeholder, name);
  }
  return what.replaceAll(/\b[A-Z]+\b/g, (word) =>
    names.has(word) ? `\`${names.get(word)}\`` : word,
  );
}
