/** A type of finding without a description fails here. It parses much of the source. */
import { expect, test } from 'vitest';
import { cycleNames, variants } from '../../checkers/isolation/levels/anomalies.ts';
import { excludes } from '../../checkers/isolation/weak/levels.ts';
import { guarantees } from '../../checkers/session-guarantees/guarantees.ts';
import { findingTypesInSource, productSource } from '../../test/support/finding-types.ts';
import { effectNotes, intentNotes } from '../core/findings/effect-notes.ts';
import { leftoverTypes } from '../core/model/sweep.ts';
import { descriptionsIn } from './findings/description.ts';
import { findingGroups, findings } from './findings/groups.ts';

test('every type of finding in the source is described', () => {
  const ofOtherThings = new Set(['invoke', 'info', 'mmap', 'sysv']);
  const written = [...findingTypesInSource().keys()].filter((type) => !ofOtherThings.has(type));
  expect(written.length).toBeGreaterThan(200);
  const listed = [
    ...cycleNames.flatMap((name) => variants.map((variant) => name + variant)),
    ...Object.keys(excludes),
    ...guarantees,
    ...leftoverTypes,
    ...Object.values({ ...effectNotes, ...intentNotes }),
  ];
  expect([...written, ...listed].filter((type) => !findings.names.includes(type))).toEqual([]);
});

test('every kind of warning has its reason', () => {
  const warnings = Object.values(findingGroups)
    .flatMap(descriptionsIn)
    .filter(([, { effect }]) => effect === 'warning');
  expect(warnings.length).toBeGreaterThan(10);
  expect(warnings.filter(([, { whyWarning }]) => !whyWarning).map(([type]) => type)).toEqual([]);
});

test('no finding is described that the source has dropped', () => {
  const source = productSource();
  const bases = findings.names.map((name) => name.replace(/^(G.+)-(process|realtime)$/, '$1'));
  const dropped = bases.filter((name) => !new RegExp(`'${name}'|  ${name}: `).test(source));
  expect(dropped).toEqual([]);
});
