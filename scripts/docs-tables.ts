/**
 * Writes the tables of faults, patterns, invariants, planted bugs, trace events, workloads' calls
 * and examples into the documents, from the registries and `examples/`: `npm run docs`. A table
 * stands between `<!-- table: NAME -->` and `<!-- end of table -->`; with a pattern behind its name
 * it has only that pattern's rows. `test/docs-tables.test.ts` fails if a table is out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { nemeses } from '../nemeses/registry.ts';
import { patterns } from '../nodes/patterns/registry.ts';
import type { CallInfo, CallTable } from '../src/core/seams/calls.ts';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import type { Pattern } from '../src/core/seams/pattern.ts';
import type { BugTrigger } from '../src/core/seams/system.ts';
import { nodeEvents, type EventLabels } from '../src/core/model/trace.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { missingCapabilities, type NodeKind } from '../src/runtimes/capabilities.ts';
import { type RuntimeEntry, runtimes } from '../src/run/plan/runtimes.ts';
import { workloads } from '../workloads/registry.ts';
import { readApplications } from './applications/manifest.ts';
import { defectsTable, passesTable } from './applications/tables.ts';
import { highlights, trackRecord } from './examples/track-record.ts';
import { shippedPages } from './reference/pages.ts';

type Row = readonly string[];

type Entries = readonly (readonly [string, Pattern])[];

const all: Entries = Object.entries(patterns);

const tables: Readonly<Record<string, (entries: Entries) => readonly Row[]>> = {
  patterns: (entries) => [
    ['pattern', 'in one sentence', 'tested in', 'workload', 'faults', 'invariants'],
    ...entries.map(([name, { description, system, workload, nemeses, invariants }]) => [
      existsSync(pageOf(name)) ? `[${code(name)}](../patterns/${name}.md)` : code(name),
      description,
      code(system),
      code(workload),
      codes(nemeses),
      codes(invariants.map((invariant) => invariant.name)),
    ]),
  ],
  invariants: (entries) => [
    ['invariant', 'claim'],
    ...entries.flatMap(([, { invariants }]) =>
      invariants.map(({ name, description }) => [code(name), description]),
    ),
  ],
  bugs: (entries) => [
    ['bug', 'it …', 'shows under', 'run with', 'found as'],
    ...entries.flatMap(([name, { bugs, options }]) =>
      Object.entries(bugs).map(([bug, { mistake, shows }]) => [
        code(`${name}/${bug}`),
        mistake,
        codes(shows.under),
        codes(runWith(shows, options)),
        codes(shows.as),
      ]),
    ),
  ],
  events: (entries) => [
    ['traced by', 'event', 'fields', 'the node …'],
    ...eventRows('every node', nodeEvents),
    ...entries.flatMap(([name, { events }]) => eventRows(code(name), events)),
  ],
  nemeses: () => [
    ['nemesis', 'what it does', 'options'],
    ...Object.entries<Nemesis>(nemeses).map(([name, { description, options, needs }]) => [
      code(name),
      // The page explains the targets once, below the table.
      description.replace(/ \(targets: [^)]*\)/, '') + restrictionsOf(needs),
      codes(Object.keys(options)),
    ]),
  ],
  calls: () => [
    ['workload', 'call', 'what it does', 'returns'],
    ...Object.values<Workload>(workloads).flatMap(({ name, calls, substitute }) =>
      Object.entries<CallInfo>(calls as CallTable<Record<string, unknown>>).map(
        ([call, { takes, description, optional, returns }], at) => [
          at > 0 ? '' : `${code(name)}${substitute === undefined ? '' : ' ¹'}`,
          code(`${call}(${[takes, 'signal'].filter(Boolean).join(', ')})`),
          optional === true ? `${description} (may be missing)` : description,
          returns.description,
        ],
      ),
    ),
  ],
  applicationDefects: () => defectsTable(readApplications()),
  applicationPasses: () => passesTable(readApplications()),
  trackRecord,
  highlights,
};

const runtimesFor = (kind: NodeKind, needs: Nemesis['needs']): readonly string[] =>
  Object.entries<RuntimeEntry>(runtimes)
    .filter(([, runtime]) => missingCapabilities(runtime, kind, needs).length === 0)
    .map(([name]) => name);

/** Empty for a fault that works everywhere, and for Maelstrom's, whose descriptions say so. */
function restrictionsOf(needs: Nemesis['needs']): string {
  const forServers = runtimesFor('server', needs);
  if (forServers.length === 0) return '';
  const missing = Object.keys(runtimes).filter((name) => !forServers.includes(name));
  const isForDemos = runtimesFor('program', needs).length > 0;
  const exceptions = [...missing.map(code), ...(isForDemos ? [] : ['the demo systems'])];
  return exceptions.length === 0 ? '' : `; not in ${exceptions.join(' or ')}`;
}

const eventRows = (tracedBy: string, events: EventLabels): readonly Row[] =>
  Object.entries(events).map(([name, { fields, description }], at) => [
    at > 0 ? '' : tracedBy,
    code(name),
    codes(Object.keys(fields)),
    description,
  ]);

/** What a bug needs beside its pattern's workload and the default options. */
const runWith = (shows: BugTrigger, options: Pattern['options']): readonly string[] => [
  ...(shows.workload === undefined ? [] : [`--workload ${shows.workload}`]),
  ...(shows.faultSeconds === undefined ? [] : [`--fault-seconds ${shows.faultSeconds.join('-')}`]),
  ...Object.entries({ ...options, ...shows.options }).map((option) => option.join('=')),
];

const code = (text: string): string => `\`${text}\``;
const codes = (texts: readonly string[]): string => texts.map(code).join(', ') || '–';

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
    (_, begin: string, name: string, pattern: string | undefined, end: string) =>
      `${begin}\n${tableOf(name, pattern)}\n\n${end}`,
  );

function tableOf(name: string, pattern: string | undefined): string {
  const entries = all.filter(([each]) => pattern === undefined || each === pattern);
  const [header = [], ...rows] = tables[name]?.(entries) ?? [];
  const line = (cells: Row): string => `| ${cells.join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

export const writeTables = (document: URL): void =>
  writeFileSync(document, withTables(readFileSync(document, 'utf8')));

if (import.meta.main) for (const document of documents) writeTables(document);
