import { describe, expect, test } from 'vitest';
import { nemeses } from '../../nemeses/registry.ts';
import type { Nemesis } from '../../src/core/seams/nemesis.ts';
import type { Pattern } from '../../src/core/seams/pattern.ts';
import type { System } from '../../src/core/seams/system.ts';
import type { Workload } from '../../src/core/seams/workload.ts';
import { bindCalls } from '../../src/run/clients/session-calls.ts';
import { workloads } from '../../workloads/registry.ts';
import { systems } from '../systems.ts';
import { patterns } from './registry.ts';

const systemOf = ({ system }: Pattern): System => systems[system as keyof typeof systems];
const all: readonly (readonly [string, Pattern])[] = Object.entries(patterns);

describe.each(all)('%s', (name, pattern) => {
  test('names a system that runs it, a workload that the system offers, and faults', () => {
    const system = systemOf(pattern);
    expect(system.patterns).toContain(name);
    const workload = workloads[pattern.workload as keyof typeof workloads];
    expect(bindCalls(workload as Workload, system)).toBeDefined();
    expect(Object.keys(nemeses)).toEqual(expect.arrayContaining([...pattern.nemeses]));
  });

  test('is stressed by a fault that real processes can have', () => {
    const onlySimulated = new Set(['clocks', 'disks']);
    const possible = pattern.nemeses.filter((family) => {
      const { needs }: Nemesis = nemeses[family as keyof typeof nemeses];
      return !needs.some((need) => onlySimulated.has(need.split('.')[0]!));
    });
    expect(possible).not.toEqual([]);
  });

  test('has its bugs in that system, each with a description and what shows it', () => {
    const { bugs } = systemOf(pattern);
    for (const [bug, { mistake, shows }] of Object.entries(pattern.bugs)) {
      expect(bugs).toContainEqual({ id: `${name}/${bug}`, mistake, shows });
      expect(bug).toMatch(/^[a-z-]+$/);
      expect(mistake.length).toBeGreaterThan(10);
      expect(shows.under.length * shows.as.length).toBeGreaterThan(0);
    }
  });
});

test('every bug of a system is a bug of a pattern that it is composed of', () => {
  for (const { bugs, patterns: own } of Object.values<System>(systems))
    for (const { id } of bugs) {
      const [pattern, bug] = id.split('/') as [keyof typeof patterns, string];
      expect(own).toContain(pattern);
      expect(patterns[pattern].bugs).toHaveProperty([bug]);
    }
});
