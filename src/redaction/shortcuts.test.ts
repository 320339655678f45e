/** The tests that skip a search must not skip a text in which it would find something. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import { messageForms } from './message-forms.ts';
import { SecretNames } from './names.ts';
import { hideFormats, hideNamed } from './patterns.ts';
import { hasDatabaseMessage } from './quoted-values.ts';
import { hideQuotedSql } from './sql.ts';
import { isSearchable, isShortWord } from './values.ts';

const hide = (): string => '█';

test('no search finds a secret in a short word', async () => {
  const names = new SecretNames();
  const unit = fc.constantFrom(...'pw pin sid eyJ xox AKIA _ a 7 = : / > - $ …'.split(' '));
  const property = fc.property(fc.string({ unit, maxLength: 4 }).filter(isShortWord), (text) => {
    expect([isSearchable(text), hasDatabaseMessage(text)]).toEqual([false, false]);
    expect(hideNamed(hideQuotedSql(hideFormats(text, hide), names, hide), names, hide)).toBe(text);
  });
  await fc.assert(property, { numRuns: scaled(4000) });
  expect(['pw=a', 'Zk39dkQ'].filter(isShortWord)).toEqual([]);
});

test.each(messageForms)('every match of $start has a space or a quote', async ({ start }) => {
  // The generator supports neither lookarounds nor the names of groups.
  const lookaround = /\(\?<?[=!](?:\\.|\[(?:\\.|[^\]])*\]|\((?:\\.|[^()]|\([^()]*\))*\)|[^()])*\)/g;
  const pattern = new RegExp(start.replaceAll(lookaround, '').replaceAll(/\(\?<\w+>/g, '('));
  const property = fc.property(fc.stringMatching(pattern, { size: 'xsmall' }), (text) => {
    expect(text).toMatch(/[ "']/);
  });
  await fc.assert(property, { numRuns: scaled(200) });
});

test('a search for names starts at the beginning of each text', () => {
  const names = new SecretNames();
  const fail = (): string => {
    throw new Error('interrupted');
  };
  expect(() => hideNamed('a long prefix, password=a', names, fail)).toThrow('interrupted');
  expect(hideNamed('password=a', names, hide)).toBe('password=█');
});
