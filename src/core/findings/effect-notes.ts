/** The notes that say what a sweep has checked without an invariant, and what it has not. */
import type { Finding } from './verdict.ts';

export const effectNotes = { checked: 'effects-checked', untested: 'effects-not-tested' } as const;

/** The type of a note about any other blind spot of a run. It is printed with these notes. */
export const notTested = 'not-tested';

/** The type of a note about a conflict that is not proved, or a replica that was not compared. */
export const invariantCaveat = 'invariant-caveat';

/** What a run has taken as intended, by a conventional name or by a declaration. */
export const intentNotes = { assumed: 'assumed', declared: 'declared' } as const;

export const isIntentNote = ({ type }: Pick<Finding, 'type'>): boolean =>
  Object.hasOwn(intentNotes, type);

const labels = new Map<string, string>([
  [effectNotes.checked, 'checked'],
  [effectNotes.untested, 'not tested'],
  [notTested, 'not tested'],
  [intentNotes.assumed, 'assumed'],
  [intentNotes.declared, 'declared'],
]);

export const isEffectNote = ({ type }: Pick<Finding, 'type'>): boolean => labels.has(type);

/** Each note with the label that outputs put before it. */
export const labelledEffectNotes = (
  findings: readonly Pick<Finding, 'type' | 'summary'>[],
): [label: string, text: string][] =>
  findings.filter(isEffectNote).map(({ type, summary }) => [labels.get(type)!, summary]);
