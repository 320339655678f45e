import { expect, test } from 'vitest';
import { patternNames } from '../../nodes/patterns/registry.ts';
import { patternPageOf } from './pattern-page.ts';

test.each(patternNames)('the page of %s gives its problem and idea', (name) => {
  const prose = patternPageOf(name)
    .filter(({ kind }) => kind !== 'preformatted')
    .map(({ text }) => text)
    .join('\n');
  expect(prose).toMatch(/\*\*Problem\.\*\*.*\*\*Idea\.\*\*/s);
  expect(prose).not.toMatch(/```|\]\(|<!--|^#/m);
});

test('a name that is not a pattern reads no file', () => {
  expect(patternPageOf('../README')).toEqual([]);
});
