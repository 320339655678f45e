/** Explains composed steps and their parts, from the parts' own descriptions. */
import { nemeses } from '../../../nemeses/registry.ts';
import { parsePlainId, scopeText } from '../../core/model/step-id.ts';
import type { StepPart } from '../../core/seams/step-parts.ts';
import { builtInParts } from '../../sweep/steps/composed/registry.ts';
import { type Explanation, type Fact, optionalFact, type Topic } from '../explanation.ts';
import { outcomeFacts } from './outcomes.ts';

const page = 'docs/reference/sweep-steps.md#composed-steps';
const kinds = ['situation', 'fault', 'ending'] as const;

/** Capitals stand for names from the user's system. */
export const describedParts: readonly StepPart[] = builtInParts(['EVENT'], ['ACTION']);

/** Any name may be that of an event or an action, since no configuration is loaded. */
function partNamed(name: string): StepPart | undefined {
  const [, inner] = /^(?:after|during)-(.+)$/.exec(name) ?? [];
  const parts = inner === undefined ? describedParts : builtInParts([inner], [inner]);
  return parts.find((part) => part.name === name);
}

export const stepParts: Topic = {
  title: 'parts',
  names: describedParts.map(({ name }) => name).filter(isOwnName),
  explain(name) {
    const part = describedParts.find((each) => each.name === name);
    if (part === undefined || !isOwnName(name)) return [];
    const facts = [
      ...optionalFact('may inject', part.needs?.faults?.join(', ')),
      ...optionalFact('needs', part.needs?.events?.join(', ')),
    ];
    return [{ name, kind: `${part.kind} of a composed step`, what: part.description, facts, page }];
  },
};

/** A fault that is simply a nemesis or an action is explained as that. */
function isOwnName(name: string): boolean {
  return name !== 'ACTION' && !Object.hasOwn(nemeses, name);
}

/** Undefined unless the id has three parts, of which dsp knows at least one. */
export function explainComposed(id: string): Explanation | undefined {
  const { parts: names, scope } = parsePlainId(id);
  const parts = names.map((name, at) => [partNamed(name)].find((part) => part?.kind === kinds[at]));
  if (names.length !== kinds.length || parts.every((part) => part === undefined)) return undefined;
  const facts = kinds.map((each, at): Fact => {
    const own = `\`${names[at]}\` is ${each === 'fault' ? 'an action, or ' : ''}one of your \`stepParts\``;
    return [each, parts[at]?.description ?? own];
  });
  return {
    name: id,
    kind: 'step',
    what: 'A node is put into a situation and hit by a fault, and the ending keeps its peers from repairing it',
    facts: [
      ...facts,
      ...optionalFact('role', scopeText(scope.slice(0, -1))),
      ...outcomeFacts(scope.length > 0 ? id : undefined),
    ],
    page,
  };
}
