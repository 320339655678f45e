import { describe, expect, test } from 'vitest';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import { firstFaults } from './drawn.fixture.ts';
import { linkTargetNames } from './link-targets.ts';
import { nemeses } from './registry.ts';
import { targetNames } from './targets.ts';

const all: readonly (readonly [string, Nemesis])[] = Object.entries(nemeses);
const aimed = all.filter(([family, { options }]) => options[`${family}.target`]?.includes('ROLE:'));

/** The faults drawn from many seeds. */
const drawn = (nemesis: Nemesis, options: Readonly<Record<string, string>> = {}) =>
  Array.from({ length: 20 }, (_, seed) => firstFaults(nemesis, seed, options)).flat() as {
    readonly target: string;
    readonly mode?: string;
  }[];

describe.each(all)('%s', (family, nemesis) => {
  test('draws the same faults from the same seed, and others from another', () => {
    expect(firstFaults(nemesis, 'a')).toEqual(firstFaults(nemesis, 'a'));
    // Their faults are all alike: the traffic decides what they hit.
    if (['duplicate-request', 'replica-lag', 'expired-lease'].includes(family)) return;
    expect(firstFaults(nemesis, 'a')).not.toEqual(firstFaults(nemesis, 'b'));
  });

  test('bears the name that it is registered by', () => {
    expect(nemesis.family).toBe(family);
    const ownOptions = Object.keys(nemesis.options).filter((name) => name !== 'disk.model');
    for (const name of ownOptions) expect(name).toMatch(`${family}.`);
  });
});

describe.each(aimed)('the targets of %s', (family, nemesis) => {
  test('are the default ones without the option', () => {
    const seen = new Set(drawn(nemesis).map(({ target }) => target));
    const names: readonly string[] = /-link$|^lost-reply$|^late-message$/.test(family)
      ? linkTargetNames
      : targetNames;
    // These never hit a client's link, and are mild enough for all others at once.
    const isForAll = /^(lost-message|duplicate-message|error-reply|failover)$/.test(family);
    expect([...seen].toSorted()).toEqual(isForAll ? ['all'] : names.toSorted());
  });

  test('are those that the option names', () => {
    const seen = new Set(drawn(nemesis, { [`${family}.target`]: 'leader,all' }).map(targetOf));
    expect([...seen].toSorted()).toEqual(['all', 'leader']);
  });

  test('that are not known are refused before anything starts', () => {
    expect(() => drawn(nemesis, { [`${family}.target`]: 'leadre' })).toThrow('leadre is not known');
  });
});

describe.each(['partition', 'kill', 'pause'] as const)('the first %s', (family) => {
  const option = family === 'partition' ? 'partition.shape' : `${family}.target`;
  const aims = ['leader', 'leader-alone', 'leader-in-minority'];
  const faults = (seed: number, options = {}, leaderFirst = true) =>
    firstFaults(nemeses[family], seed, options, leaderFirst) as readonly Partial<
      Record<'target' | 'shape', string>
    >[];
  const aimOf = ({ target, shape }: ReturnType<typeof faults>[number] = {}) => target ?? shape;
  const seeds = Array.from({ length: 20 }, (_, seed) => seed);

  test('aims at the leader, and the seed draws the others as ever', () => {
    for (const seed of seeds) {
      const [first, ...others] = faults(seed);
      expect(aims).toContain(aimOf(first));
      expect(others).toEqual(faults(seed, {}, false).slice(1));
    }
  });

  test('is drawn like the others where the plan does not ask for the leader', () => {
    const drawnFirst = new Set(seeds.map((seed) => aimOf(faults(seed, {}, false)[0])));
    const others = [...drawnFirst].filter((aim) => !aims.includes(aim!));
    // A first partition must still separate nodes.
    if (family === 'partition') expect(new Set(others)).toEqual(new Set(['halves', 'one']));
    else expect(others.length).toBeGreaterThan(2);
  });

  test('keeps to an option that leaves out the leader', () => {
    for (const seed of seeds) expect(aimOf(faults(seed, { [option]: 'one' })[0])).toBe('one');
  });
});

test('the modes of clock are those that the option names', () => {
  const modes = (options = {}) => new Set(drawn(nemeses.clock, options).map(({ mode }) => mode));
  expect(modes()).toEqual(new Set(['drift', 'offset', 'strobe']));
  expect(modes({ 'clock.mode': 'offset,strobe' })).toEqual(new Set(['offset', 'strobe']));
});

const targetOf = ({ target }: { readonly target: string }): string => target;
