import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { nemeses } from '../nemeses/registry.ts';
import { patternNames, patterns } from '../nodes/patterns/registry.ts';
import { documents, withTables } from '../scripts/docs-tables.ts';
import { callsTable } from '../scripts/tables/calls.ts';
import { limitsOf, needsProtocol, nemesisLimitsTable } from '../scripts/tables/nemeses.ts';
import { DspError } from '../src/core/errors.ts';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import type { Pattern } from '../src/core/seams/pattern.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { simPlan } from '../src/run/plan/plan.fixture.ts';
import { workloads } from '../workloads/registry.ts';

test.each(documents.map((document) => [document.pathname.split('/').at(-1)!, document] as const))(
  'the tables of %s are those of the registry; npm run docs writes them',
  (_, document) => {
    const text = readFileSync(document, 'utf8');
    expect(text).toBe(withTables(text));
  },
);

test.each(patternNames)(
  'the pattern %s has its page, which the table of patterns links',
  (name) => {
    const names = documents.map((document) => document.pathname.split('/').at(-1));
    expect(names).toContain(`${name}.md`);
    expect(withTables('<!-- table: patterns -->\n<!-- end of table -->')).toContain(
      `](../patterns/${name}.md)`,
    );
  },
);

test('a table that is out of date is noticed', () => {
  const old = '<!-- table: patterns -->\n\n| `quorums` | … |\n\n<!-- end of table -->\nafter it';
  const now = withTables(old);
  for (const name of patternNames) expect(now).toContain(`\`${name}\``);
  expect(now).not.toContain('quorums');
  expect(now).toMatch(/<!-- end of table -->\nafter it$/);
});

describe('the limits of nemeses', () => {
  const demoSystems = ['replicated-log', 'quorum-store', 'gossip', 'partitioned-store', 'paxos'];
  const all = Object.values<Nemesis>(nemeses);

  function isAccepted({ family }: Nemesis, system: string, runtime: string): boolean {
    const workload = system === 'gossip' ? 'set' : 'register';
    try {
      simPlan({ system, workload, runtime, nodes: 5, nemesis: [family] });
      return true;
    } catch (thrown) {
      if (thrown instanceof DspError && thrown.message.startsWith('--nemesis:')) return false;
      throw thrown;
    }
  }

  const acceptingDemos = (nemesis: Nemesis, runtime: string): readonly string[] =>
    demoSystems.filter((system) => isAccepted(nemesis, system, runtime));

  test.each(all.filter((nemesis) => !needsProtocol(nemesis)))(
    '$family is offered for exactly the demo systems that accept it',
    (nemesis) => {
      expect(limitsOf(nemesis).demoSystems).toEqual(acceptingDemos(nemesis, 'process'));
    },
  );

  test.each(all.filter((nemesis) => isAccepted(nemesis, 'partitioned-store', 'process')))(
    '$family excludes the simulator only if that refuses it',
    (nemesis) => {
      const refusing = isAccepted(nemesis, 'partitioned-store', 'sim') ? [] : ['sim'];
      expect(limitsOf(nemesis).refusingRuntimes).toEqual(refusing);
    },
  );

  test.each(all.filter((nemesis) => !isAccepted(nemesis, 'etcd', 'process')))(
    '$family, which a real server refuses, says what it needs',
    (nemesis) => {
      expect(limitsOf(nemesis).needs).not.toEqual([]);
    },
  );

  test('faults of database protocols are offered for no demo system, although it accepts them', () => {
    const ofProtocols = all.filter(needsProtocol);
    expect(ofProtocols.map(({ family }) => family)).toEqual([
      'error-reply',
      'failover',
      'replica-lag',
      'expired-lease',
    ]);
    for (const nemesis of ofProtocols) {
      expect(acceptingDemos(nemesis, 'process')).toEqual(demoSystems);
      expect(limitsOf(nemesis).demoSystems).toEqual([]);
    }
  });

  test('the table has a row for an exception, and none for a fault that works everywhere', () => {
    const rowOf = (family: string) =>
      nemesisLimitsTable().find(([families]) => families!.includes(`\`${family}\``));
    expect(rowOf('duplicate-request')?.at(-1)).toBe('demo systems');
    expect(rowOf('crash-point')?.at(-1)).toBe('`--runtime sim`, demo systems');
    expect(rowOf('partition')).toBeUndefined();
  });
});

test('the table of calls names every call of each workload, and describes none twice', () => {
  const callsByWorkload = new Map<string, string[]>();
  const namesIn = (cell: string): string[] => cell.match(/(?<=`)[a-z][\w-]*(?=[`(])/g) ?? [];
  const rows = callsTable().slice(1);
  let calls: string[] = [];
  for (const [label, call] of rows) {
    if (label !== '') calls = [];
    for (const workload of namesIn(label!)) callsByWorkload.set(workload, calls);
    calls.push(...namesIn(call!));
  }
  for (const workload of Object.values<Workload>(workloads))
    expect(new Set(callsByWorkload.get(workload.name))).toEqual(
      new Set(Object.keys(workload.calls)),
    );
  const signatures = rows.map(([, call]) => call!).filter((call) => call.includes('('));
  expect(signatures).toEqual([...new Set(signatures)]);
});

test('the table of events has exactly those that an invariant reads', () => {
  const table = withTables('<!-- table: events -->\n<!-- end of table -->');
  const listed = Array.from(table.matchAll(/^\|[^|]*\| `([\w-]+)`/gm), ([, event]) => event);
  const read = Object.values<Pattern>(patterns).flatMap(({ invariants }) =>
    invariants.flatMap(({ reads }) => reads),
  );
  expect(new Set(listed)).toEqual(new Set(read));
});
