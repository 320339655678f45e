/** The tables of the events and invariants by which a user's system is judged. */
import { eventLabels } from '../../nodes/patterns/registry.ts';
import type { TraceEventName } from '../../src/core/model/trace.ts';
import type { Needs } from '../../src/core/seams/observed-invariant.ts';
import type { Pattern } from '../../src/core/seams/pattern.ts';
import { code, codes, codesOrDash, type Row } from './cells.ts';
import { eventMoments } from './event-moments.ts';

type Entries = readonly (readonly [string, Pattern])[];

const invariantsIn = (entries: Entries) => [
  ...new Set(entries.flatMap(([, { observed = [] }]) => observed)),
];

const linkTo = (pattern: string): string => `[${code(pattern)}](../patterns/${pattern}.md)`;

export const historyPatternsTable = (entries: Entries): Row[] => [
  ['pattern', 'one of these checkers', 'for example with', 'under one of these faults'],
  ...entries.flatMap(([name, { judgedBy, workload }]) =>
    judgedBy
      ? [
          [
            linkTo(name),
            codes(judgedBy.checkers),
            code(`--workload ${workload}`),
            codesOrDash(judgedBy.under ?? []),
          ],
        ]
      : [],
  ),
];

export const observedInvariantsTable = (entries: Entries): Row[] => [
  ['invariant', 'claim', 'events', 'one case is', 'needs'],
  ...invariantsIn(entries).map(({ name, description, needs }) => [
    code(name),
    description,
    eventsText(needs),
    needs.situation,
    conditionsOf(needs).join(', ') || '–',
  ]),
];

function eventsText({ events, fields }: Needs): string {
  const required = events.map((names) => names.map(code).join(' or ')).join(', ');
  const others = Object.keys(fields).filter((name) => !events.flat().some((each) => each === name));
  return others.length === 0 ? required : `${required}; also reads ${codes(others)}`;
}

const conditionsOf = ({
  order,
  complete,
  overRestarts,
  promised,
  acrossRoles,
}: Needs): string[] => [
  ...{ none: [], stream: ['stream order'], nodes: ['node order'] }[order],
  ...(complete ? ['every line'] : []),
  ...(overRestarts ? ['intact disk'] : []),
  ...(promised ? ['a promise'] : []),
  ...(acrossRoles ? ['all roles'] : []),
];

export function observedEventsTable(entries: Entries): Row[] {
  const read = new Set(invariantsIn(entries).flatMap(({ needs }) => Object.keys(needs.fields)));
  const rows = [...eventLabels]
    .filter(([name]) => read.has(name) || name === 'invariant-promised')
    .map(([name, { fields, optional = {}, description }]) => [
      code(name),
      [
        ...Object.entries(fields).map(([field, type]) => `${code(field)}: ${type}`),
        ...Object.entries(optional).map(([field, type]) => `${code(field)}: ${type} (optional)`),
      ].join(', '),
      eventMoments[name as TraceEventName] ?? `when it ${description}`,
    ]);
  return [['event', 'fields', 'a node prints it'], ...rows];
}
