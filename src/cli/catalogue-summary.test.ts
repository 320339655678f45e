import { expect, test } from 'vitest';
import { nemeses } from '../../nemeses/registry.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { catalogueSummary } from './catalogue-summary.ts';

test("shows the user's definitions and every fault on a screen of 80 × 24", () => {
  const system = { ...builtIn.systems['maelstrom']! };
  const defined = {
    file: 'dsp.config.ts',
    systems: { ...builtIn.systems, maelstrom: system, shop: system },
    workloads: { ...builtIn.workloads, orders: builtIn.workloads['register']! },
    nemeses: { flush: nemeses.kill },
  };
  const lines = catalogueSummary(defined, 80);
  expect(lines.slice(0, 4)).toEqual([
    'Defined in dsp.config.ts',
    '  systems    maelstrom, shop',
    '  workloads  orders',
    '  nemeses    flush',
  ]);
  expect(lines.join(' ').split(/[ ,]+/)).toEqual(expect.arrayContaining(Object.keys(nemeses)));
  expect(lines.length).toBeLessThan(24);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
});

test('suggests dsp init only without a configuration file', () => {
  expect(catalogueSummary(builtIn, 80)[0]).toContain('dsp init');
  expect(catalogueSummary({ ...builtIn, file: 'a.ts' }, 80).join(' ')).not.toContain('dsp init');
});
