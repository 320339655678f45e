/** Explains patterns with their invariants and planted bugs, from their registry. */
import { patterns as registry } from '../../nodes/patterns/registry.ts';
import type { Pattern } from '../core/seams/pattern.ts';
import { type Explanation, optionalFact, type Topic, topicOf } from './explanation.ts';

const all = Object.entries<Pattern>(registry);
const pageOf = (pattern: string): string => `docs/patterns/${pattern}.md`;

const invariantNamesOf = ({ invariants, observed = [] }: Pattern): string[] => [
  ...new Set([...observed, ...invariants].map(({ name }) => name)),
];

export const patterns = topicOf(
  'patterns',
  all.map(([name, pattern]) => ({
    name,
    kind: 'pattern',
    what: pattern.description,
    facts: [
      ...optionalFact('invariants', pattern.observed?.map((each) => each.name).join(', ')),
      ...optionalFact('in its demo', pattern.invariants.map((each) => each.name).join(', ')),
      ...optionalFact('checkers', pattern.judgedBy?.checkers.join(', ')),
      ['next', `\`dsp test --pattern ${name}\` adds it to your system, or else tests its demo.`],
    ],
    page: pageOf(name),
  })),
);

export const bugs = topicOf(
  'bugs',
  all.flatMap(([pattern, { bugs: planted }]) =>
    Object.entries(planted).map(([bug, { mistake, shows }]) => ({
      name: `${pattern}/${bug}`,
      kind: 'planted bug',
      what: `It ${mistake}`,
      facts: [
        ['found as', shows.as.join(', ')],
        ['next', `\`dsp test --runtime sim --bug ${pattern}/${bug} --until-fail\` finds it.`],
      ],
      page: pageOf(pattern),
    })),
  ),
);

/** An invariant is named alone, or after one of its patterns: `lease/one-holder`. */
export const invariants: Topic = {
  title: 'invariants',
  names: [...new Set(all.flatMap(([, pattern]) => invariantNamesOf(pattern)))],
  explain(name) {
    const owners = all.filter(([owner, pattern]) =>
      invariantNamesOf(pattern).some((each) => name === each || name === `${owner}/${each}`),
    );
    return owners.length === 0 ? [] : [explainInvariant(name, owners)];
  },
};

function explainInvariant(name: string, owners: typeof all): Explanation {
  const isIt = (invariant: { readonly name: string }) => invariant.name === name.split('/').at(-1);
  const observed = owners.flatMap(([, pattern]) => pattern.observed ?? []).find(isIt);
  const traced = owners.flatMap(([, pattern]) => pattern.invariants).find(isIt);
  const events = observed?.needs.events.map((names) => names.join(' or ')).join(', ');
  return {
    name,
    kind: 'invariant',
    what: (observed ?? traced)!.description,
    facts: [
      ['patterns', owners.map(([owner]) => owner).join(', ')],
      ['violated', "The nodes' own events contradict it, even if no client has noticed yet."],
      [
        'not tested',
        observed
          ? `It needs the events ${events}, and ${observed.needs.situation}.`
          : "It needs exact traces, which only dsp's demo systems write.",
      ],
      [
        'next',
        observed
          ? '`dsp show` quotes the events of a violation, and `dsp try` counts those that dsp sees.'
          : '`dsp show` quotes the events of a violation.',
      ],
    ],
    page: pageOf(owners[0]![0]),
  };
}
