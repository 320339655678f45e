/**
 * Writes tables into the documents, from the registries, `src/explain` and `examples/`:
 * `npm run docs`. A table stands between `<!-- table: NAME -->` and `<!-- end of table -->`. A word
 * behind its name selects rows, such as those of one pattern. `test/docs-tables.test.ts` fails if a
 * table is out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { patterns } from '../nodes/patterns/registry.ts';
import type { Pattern } from '../src/core/seams/pattern.ts';
import type { BugTrigger } from '../src/core/seams/system.ts';
import { nodeEvents, type EventLabels } from '../src/core/model/trace.ts';
import { readApplications } from './applications/manifest.ts';
import { defectsTable, passesTable } from './applications/tables.ts';
import { trackRecord } from './examples/track-record.ts';
import { shippedPages } from './reference/pages.ts';
import { stepFamiliesTable, stepPartsTable } from './tables/sweep-steps.ts';
import { callsTable } from './tables/calls.ts';
import { code, codes, codesOrDash, type Row } from './tables/cells.ts';
import { earnedTable } from './tables/earned.ts';
import {
  checkersTable,
  crashStatesTable,
  findingsTable,
  pointFaultsTable,
  pointLeadsTable,
  promisesTable,
  stepConditionsTable,
  stepsTable,
  unknownReasonsTable,
  rulesTable,
  verdictsTable,
  warningsTable,
} from './tables/explained.ts';
import { aimFieldsTable, faultFieldsTable } from './tables/fault-fields.ts';
import { nemesesTable, nemesisLimitsTable, partitionShapesTable } from './tables/nemeses.ts';
import {
  historyPatternsTable,
  observedEventsTable,
  observedInvariantsTable,
} from './tables/observed.ts';
import { programKindsTable } from './tables/program-kinds.ts';

type Entries = readonly (readonly [string, Pattern])[];

const all: Entries = Object.entries(patterns);

const tables: Readonly<Record<string, (entries: Entries, selected?: string) => readonly Row[]>> = {
  patterns: (entries) => [
    ['pattern', 'in one sentence', 'tested in', 'workload', 'faults'],
    ...entries.map(([name, { description, system, workload, nemeses }]) => [
      existsSync(pageOf(name)) ? `[${code(name)}](../patterns/${name}.md)` : code(name),
      description,
      code(system),
      code(workload),
      codes(nemeses),
    ]),
  ],
  invariants: (entries) => [
    ['invariant', 'claim', 'events that it reads'],
    ...entries.flatMap(([, { invariants }]) =>
      invariants.map(({ name, description, reads }) => [code(name), description, codes(reads)]),
    ),
  ],
  bugs: (entries) => [
    ['bug', 'it …', 'shows under', 'run with', 'found as'],
    ...entries.flatMap(([name, { bugs, options }]) =>
      Object.entries(bugs).map(([bug, { mistake, shows }]) => [
        code(`${name}/${bug}`),
        mistake,
        codesOrDash(shows.under),
        codesOrDash(runWith(shows, options)),
        codes(shows.as),
      ]),
    ),
  ],
  events: (entries) => [
    ['traced by', 'event', 'fields', 'the node …'],
    ...eventRows('every node', nodeEvents),
    ...entries.flatMap(([name, { events }]) => eventRows(code(name), events)),
  ],
  historyPatterns: historyPatternsTable,
  observedInvariants: observedInvariantsTable,
  observedEvents: observedEventsTable,
  nemeses: nemesesTable,
  nemesisLimits: nemesisLimitsTable,
  partitionShapes: partitionShapesTable,
  aimFields: aimFieldsTable,
  faultFields: faultFieldsTable,
  stepFamilies: stepFamiliesTable,
  steps: (_, selected) => stepsTable(selected),
  stepParts: (_, selected) => stepPartsTable(selected),
  stepConditions: stepConditionsTable,
  pointFaults: pointFaultsTable,
  pointLeads: pointLeadsTable,
  crashStates: (_, selected) => crashStatesTable(selected),
  findings: (_, selected) => findingsTable(selected),
  checkers: (_, selected) => checkersTable(selected),
  promises: promisesTable,
  earned: earnedTable,
  unknownReasons: unknownReasonsTable,
  rules: rulesTable,
  verdicts: verdictsTable,
  warnings: warningsTable,
  calls: callsTable,
  programKinds: programKindsTable,
  applicationDefects: () => defectsTable(readApplications()),
  applicationPasses: () => passesTable(readApplications()),
  trackRecord,
};

const eventsOfInvariants: ReadonlySet<string> = new Set(
  all.flatMap(([, { invariants }]) => invariants.flatMap(({ reads }) => reads)),
);

/** Only the events that an invariant reads, because a user's nodes need to write no others. */
const eventRows = (tracedBy: string, events: EventLabels): readonly Row[] =>
  Object.entries(events)
    .filter(([name]) => eventsOfInvariants.has(name))
    .map(([name, { fields, description }], at) => [
      at > 0 ? '' : tracedBy,
      code(name),
      codesOrDash(Object.keys(fields)),
      description,
    ]);

/** What a bug needs beside its pattern's workload and the default options. */
const runWith = (shows: BugTrigger, options: Pattern['options']): readonly string[] => [
  ...(shows.workload === undefined ? [] : [`--workload ${shows.workload}`]),
  ...(shows.faultSeconds === undefined ? [] : [`--fault-seconds ${shows.faultSeconds.join('-')}`]),
  ...Object.entries({ ...options, ...shows.options }).map((option) => option.join('=')),
];

const root = new URL('../', import.meta.url);
const pageOf = (pattern: string): URL => new URL(`docs/patterns/${pattern}.md`, root);

/** The documents that have tables. */
export const documents: readonly URL[] = shippedPages()
  .filter(({ text }) => text.includes('<!-- table: '))
  .map(({ path }) => new URL(path, root));

/** The document with each of its tables as the registry has it now. */
export const withTables = (text: string): string =>
  text.replaceAll(
    /(<!-- table: (\w+)(?: ([\w-]+))? -->\n)[^]*?(<!-- end of table -->)/g,
    (_, begin: string, name: string, selected: string | undefined, end: string) =>
      `${begin}\n${tableOf(name, selected)}\n\n${end}`,
  );

function tableOf(name: string, selected: string | undefined): string {
  const entries = all.filter(([each]) => selected === undefined || each === selected);
  const [header = [], ...rows] = tables[name]?.(entries, selected) ?? [];
  // Descriptions link from the package's root, and their tables stand one folder below `docs`.
  const line = (cells: Row): string => `| ${cells.join(' | ')} |`.replaceAll('](docs/', '](../');
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

const writeTables = (document: URL): void =>
  writeFileSync(document, withTables(readFileSync(document, 'utf8')));

if (import.meta.main) for (const document of documents) writeTables(document);
