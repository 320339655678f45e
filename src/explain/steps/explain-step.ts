/**
 * Finds the descriptions of a step by its id. No configuration is loaded, so a part of the id that
 * is not a known target is taken for a name from the user's system, such as a role.
 */
import leven from 'leven';
import {
  kindOf,
  kindOfStep,
  parsePlainId,
  type PlainStepId,
  printStepId,
  scopeText,
  stepName,
} from '../../core/model/step-id.ts';
import type { StepManual } from '../../sweep/step.ts';
import { type Explanation, optionalFact, type Topic } from '../explanation.ts';
import { explainComposed } from './composed.ts';
import { definitionFacts } from './definitions.ts';
import { outcomeFacts } from './outcomes.ts';
import { describeState, explainPoint, pointFaults, stateDescriptions } from './points.ts';
import { stepTables } from './tables.ts';
import { describeTarget, targetNamesOf } from './targets.ts';

/** A description with one of its ids. */
interface Form extends StepManual {
  readonly id: PlainStepId;
  readonly page: string;
  readonly isOfService: boolean;
}

const forms: readonly Form[] = Object.values(stepTables).flatMap((table) => {
  const common = { page: table.page, isOfService: table === stepTables.services };
  return table.steps.flatMap((step) =>
    step.ids.map((id) => ({ ...common, ...step, id: parsePlainId(id) })),
  );
});

export const steps: Topic = {
  title: 'steps',
  names: [
    ...forms.map(({ id }) => printStepId(id)),
    ...Object.values(pointFaults).map(({ id }) => id),
  ],
  explain(id) {
    const point = explainPoint(id);
    if (point) return [point];
    const described = formsOf(parsePlainId(id)).map((form) => explanationOf(id, form));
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
export function stepsLike(misspelt: string): string[] {
  const id = parsePlainId(misspelt);
  const withKinds = steps.names.map((name) => stepName(kindOfStep(name), ...id.scope));
  const withTargets = targetNamesOf(kindOf(id)).map((target) =>
    stepName(id.parts, ...id.scope.slice(0, -1), target),
  );
  return [...withKinds, ...withTargets].filter((each) => steps.explain(each).length > 0);
}

const isPlaceholder = (part: string): boolean => /^[A-Z]+$/.test(part);
const endsInTarget = ({ id: { scope } }: Form): boolean =>
  scope.length > 0 && !isPlaceholder(scope.at(-1)!);

function formsOf(id: PlainStepId): readonly Form[] {
  const kind = kindOf(id);
  const ofKind = formsOfKind(id.parts);
  const last = id.scope.at(-1);
  if (last === undefined) return ofKind;
  if (id.scope.includes('') || targetNamesOf(kind).some((target) => isSlip(last, target)))
    return [];
  const withTargets = describeTarget(kind, last) === undefined ? [] : ofKind.filter(endsInTarget);
  // `lost-reply:api:one` would be ambiguous, but a role is rarely named like a target.
  if (withTargets.length > 0) return narrowed(withTargets, (form) => form.id.scope.at(-1) === last);
  const withNames = ofKind.filter((form) => form.id.scope.length > 0 && !endsInTarget(form));
  return narrowed(withNames, (form) => form.id.scope.length === id.scope.length);
}

/** `compact+kill` is a step of a custom fault, whose name dsp cannot know. */
function formsOfKind(parts: readonly string[]): readonly Form[] {
  const named = (names: readonly string[]) =>
    forms.filter(({ id }) => kindOf(id) === stepName(names));
  const own = named(parts);
  return own.length > 0 || parts.length === 1 || parts[0] === ''
    ? own
    : named(parts.with(0, 'ACTION'));
}

/** The forms that pass the test, or all if none does. */
function narrowed(all: readonly Form[], test: (form: Form) => boolean): readonly Form[] {
  const passing = all.filter(test);
  return passing.length > 0 ? passing : all;
}

/**
 * Whether the word is the target with an inner letter dropped or added, or two letters swapped.
 * Any small distance would be too wide: `kill:reader` and `kill:client` may well name roles.
 */
function isSlip(word: string, target: string): boolean {
  if (target.length < 5 || word[0] !== target[0]) return false;
  if (word.length !== target.length)
    return word.at(-1) === target.at(-1) && leven(word, target) === 1;
  return lettersOf(word) === lettersOf(target) && leven(word, target) === 2;
}

const lettersOf = (word: string): string => word.split('').toSorted().join('');

function explanationOf(name: string, form: Form): Explanation {
  const id = parsePlainId(name);
  const { scope } = id;
  const isWhole = (scope.length > 0 || form.id.scope.length === 0) && !/\b[A-Z]{4,}\b/.test(name);
  const hasTarget = scope.length > 0 && endsInTarget(form);
  const isOneOfTargets = endsInTarget(form) && form.finds === undefined;
  const generalScope = isOneOfTargets ? form.id.scope.slice(0, -1) : form.id.scope;
  return {
    name: isWhole ? name : stepName(form.id.parts, ...generalScope),
    kind: 'step',
    what: withNames(form, id),
    facts: [
      ...optionalFact('role', hasTarget ? scopeText(scope.slice(0, -1)) : undefined),
      ...optionalFact('target', hasTarget ? describeTarget(kindOf(id), scope.at(-1)!) : undefined),
      ...optionalFact('finds', form.finds),
      ...optionalFact('patterns', form.patterns?.join(', ')),
      ...optionalFact('counts if', form.condition),
      ...definitionFacts(kindOf(form.id), form.isOfService),
      ...outcomeFacts(isWhole ? name : undefined),
    ],
    page: form.page,
  };
}

/** The description, with the names from the id in the place of its placeholders. */
function withNames({ what, id }: Form, { parts, scope }: PlainStepId): string {
  const placeholders = id.scope;
  const names = new Map([['ACTION', parts[0]!]]);
  for (const [at, placeholder] of placeholders.entries()) {
    // The last name takes the remainder, as in `crash-images:catch-up:follower`.
    const name = scopeText(scope.slice(at, at === placeholders.length - 1 ? undefined : at + 1));
    if (name !== '') names.set(placeholder, name);
  }
  return what.replaceAll(/\b[A-Z]+\b/g, (word) =>
    names.has(word) ? `\`${names.get(word)}\`` : word,
  );
}
