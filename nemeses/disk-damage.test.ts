import { expect, test } from 'vitest';
import { nodeIds } from '../src/core/model/ids.ts';
import { diskDamage } from './disk-damage.ts';
import { firstFaults } from './drawn.fixture.ts';

/** The nodes from which the faults of a minute choose, each list as one string. */
function targetsOf(options: Readonly<Record<string, string>>, nodes: number): Set<string> {
  const faults = firstFaults(diskDamage, 1, options, false, { nodes: nodeIds(nodes) });
  return new Set(faults.map((fault) => (fault as { order: string[] }).order.join()));
}

test.each([{ 'disk-damage.mode': 'truncate' }, { 'disk-damage.lasting': 'true' }])(
  '%j hits the same minority throughout, and needs one',
  (options) => {
    expect([...targetsOf(options, 5)]).toEqual([
      expect.stringMatching(/^n\d$/),
      expect.stringMatching(/^n\d$/),
    ]);
    expect(() => targetsOf(options, 2)).toThrow('need an undamaged majority');
  },
);

test('a flip that healing undoes may hit any node', () => {
  expect([...targetsOf({}, 3)][0]).toMatch(/^n\d,n\d,n\d$/);
});
