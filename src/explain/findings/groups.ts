/** The descriptions of all types of findings, by the name of their table. */
import { cycleTitles } from '../../../checkers/isolation/levels/anomalies.ts';
import { type Topic, topicOf } from '../explanation.ts';
import {
  auditFindings,
  clusterFindings,
  gapFindings,
  nameFindings,
  recoveryFindings,
} from './availability.ts';
import { commandFindings } from './commands.ts';
import { lockFindings, memberFindings, watchFindings } from './coordination.ts';
import { descriptionsIn, effects } from './description.ts';
import { failureFindings, raceFindings, untestedFindings } from './explore.ts';
import { cycleVariantFindings, isolationFindings } from './isolation.ts';
import { loopFindings } from './loops.ts';
import { eventFindings, nodeFindings } from './nodes.ts';
import { collectionFindings, logFindings, registerFindings, snapshotFindings } from './objects.ts';
import {
  actionFindings,
  effectFindings,
  effectNoteFindings,
  leftoverFindings,
} from './services.ts';

export const findingGroups = {
  registers: registerFindings,
  collections: collectionFindings,
  logs: logFindings,
  snapshots: snapshotFindings,
  isolation: isolationFindings,
  cycleVariants: cycleVariantFindings,
  locks: lockFindings,
  watches: watchFindings,
  members: memberFindings,
  recovery: recoveryFindings,
  audit: auditFindings,
  names: nameFindings,
  cluster: clusterFindings,
  nodes: nodeFindings,
  loops: loopFindings,
  commands: commandFindings,
  events: eventFindings,
  gaps: gapFindings,
  actions: actionFindings,
  effects: effectFindings,
  effectNotes: effectNoteFindings,
  leftovers: leftoverFindings,
  races: raceFindings,
  failures: failureFindings,
  untested: untestedFindings,
};

const current = topicOf(
  'findings',
  Object.values(findingGroups).flatMap((group) =>
    descriptionsIn(group).map(([name, { what, effect, whyWarning, next, page }]) => ({
      name,
      kind: `finding of ${group.source}`,
      what,
      facts: [
        ['result', [effects[effect], whyWarning].filter(Boolean).join(' ')],
        ['next', next],
      ],
      page,
    })),
  ),
);

/** The headlines of findings that have another type. */
const typesOfTitles = new Map([
  ...Object.entries(cycleTitles).map(
    ([type, title]) => [title.replaceAll(' ', '-'), type] as const,
  ),
  ...['lost-update', 'impossible-read', 'impossible-update', 'contradiction'].map(
    (title) => [title, 'not-linearizable'] as const,
  ),
]);

export const findings: Topic = {
  ...current,
  explain: (name) =>
    [name, typesOfTitles.get(name) ?? []].flat().flatMap((type) => current.explain(type)),
};
