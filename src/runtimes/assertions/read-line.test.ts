import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { lineOf } from '../../assert/protocol.ts';
import { readLine } from './read-line.ts';

const said = { hit: true, must_hit: true, assert_type: 'always', message: 'm', condition: false };
const read = (changes: object) =>
  readLine(JSON.stringify({ antithesis_assert: { ...said, ...changes } }), 'n1');

test.each(['always', 'sometimes', 'reachable', 'unreachable'] as const)(
  'our own %s is read as it was written',
  (kind) => {
    const details = { ids: new Set([1n]) };
    const line = lineOf({ kind, condition: false, message: 'm', details, file: 'a.js', line: 3 });
    expect(readLine(line, 'n1')).toMatchObject({
      report: { kind, message: 'm', condition: false, place: 'a.js:3', details: '{"ids":["1"]}' },
    });
  },
);

test('details that refer to themselves do not lose the assertion', () => {
  const details: Record<string, unknown> = {};
  details['self'] = details;
  const evaluated = { condition: false, message: 'm', details, file: '', line: 0 };
  expect(readLine(lineOf({ kind: 'always', ...evaluated }), 'n1')).toHaveProperty('report');
});

test("a goal in dsp's own code has no source location, and a violation there has one", () => {
  const location = { file: import.meta.url, begin_line: 7 };
  expect(read({ location, assert_type: 'sometimes' })).not.toHaveProperty('report.place');
  expect(read({ location, must_hit: false })).toMatchObject({
    report: { place: 'src/runtimes/assertions/read-line.test.ts:7' },
  });
});

test('an entry of a catalog has no outcome, whatever its condition says', () => {
  expect(read({ hit: false })).toMatchObject({ report: { condition: undefined, isGoal: true } });
});

test("versions and the Go SDK's complaint about CGO are not assertions", () => {
  expect(readLine('{"antithesis_sdk":{"protocol_version":"1.1.0"}}', 'n1')).toBe('other');
  expect(read({ message: 'Go application under test compiled with CGO enabled' })).toBe('other');
});

test.each([{ condition: 'no' }, { assert_type: 'often' }, { message: 7 }, { hit: null }])(
  'an assertion with %o is damaged, not passed',
  (changes) => expect(read(changes)).toBe('damaged'),
);

property.prop(
  [
    fc.string(),
    fc.dictionary(fc.constantFrom(...Object.keys(said), 'location', 'details'), fc.jsonValue()),
  ],
  {
    numRuns: scaled(3000),
  },
)('no line makes the reader throw', (text, changes) => {
  expect(readLine(text, 'n1')).toBeDefined();
  expect(read(changes)).toBeDefined();
  expect(read({ location: { file: `file:///${text}`, begin_line: 1 } })).toHaveProperty('report');
});
