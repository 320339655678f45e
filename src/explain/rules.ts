/** The four kinds of rule over the lines that nodes log. */
import type { PlannedRule } from '../core/model/event-rules.ts';
import { type Topic, topicOf } from './explanation.ts';

/** By the kind of rule in a plan. `key` names it in a configuration. */
export const ruleDescriptions: Readonly<
  Record<PlannedRule['kind'], { key: string; what: string; form: string }>
> = {
  'never-decreases': {
    key: 'neverDecreases',
    what: 'The number in a field of some events never gets lower',
    form: '{ neverDecreases: FIELD, in: EVENTS, by }',
  },
  'never-changes': {
    key: 'neverChanges',
    what: 'A field of some events keeps its first value',
    form: '{ neverChanges: FIELD, in: EVENTS, by }',
  },
  'every-gets': {
    key: 'every',
    what: 'Each such event is followed by one of the others, within 90 seconds without a fault',
    form: '{ every: EVENT, gets: EVENTS, by }',
  },
  'one-at-a-time': {
    key: 'oneAtATime',
    what: 'One node at a time holds a lock, and one returns after a fault',
    form: '{ oneAtATime: EVENT, acts: EVENT, until: EVENTS }',
  },
};

const byKey = topicOf(
  'rules',
  Object.values(ruleDescriptions).map(({ key, what, form }) => ({
    name: key,
    kind: 'rule',
    what,
    facts: [
      ['declare', `\`rules: { NAME: ${form} }\``],
      ['violated', 'The quoted lines contradict it, and no buffer or crash can explain them.'],
      [
        'not tested',
        'It had no data, so a whole sweep is unknown. `dsp try` shows how many lines each event has matched.',
      ],
    ],
    page: 'docs/guides/rules.md',
  })),
);

const keysOfKinds = new Map(Object.entries(ruleDescriptions).map(([kind, { key }]) => [kind, key]));

export const rules: Topic = {
  ...byKey,
  explain: (name) => byKey.explain(keysOfKinds.get(name) ?? name),
};
