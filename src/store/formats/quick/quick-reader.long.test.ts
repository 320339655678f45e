/** The quick reader against the complete ones: whatever a file has, both give the same history. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../../../../test/support/size.ts';
import type { Entry } from '../../../core/history/entry.ts';
import type { RawOperation } from '../foreign.ts';
import { historyBuilder, type HistoryBuilder } from '../history-builder.ts';
import { piecesOfText } from '../pieces.ts';
import { type FormatName, formats } from '../registry.ts';
import { ednValues, jsonValues } from '../rendered.fixture.ts';

const ownHeader = '{"format":"dsp-history","version":1,"originNs":0,"startedAt":""}\n';

function read(text: string, format: FormatName, change: (builder: HistoryBuilder) => object) {
  const builder = historyBuilder('file', { strict: false, independent: 'auto' });
  formats[format].read(piecesOfText(text, 300), { ...builder, ...change(builder) });
  const { entries, problems, torn, lineOf } = builder.finish();
  return { entries, problems, torn, lines: entries.map(({ index }) => lineOf(index)) };
}

/** How many operations were left to the complete reader, and the history. */
function readQuickly(text: string, format: FormatName) {
  let left = 0;
  const history = read(text, format, (builder) => ({
    addRaw: (raw: RawOperation, line: number) => (left++, builder.addRaw(raw, line)),
    addEntry: (entry: Entry, line: number) => (left++, builder.addEntry(entry, line)),
  }));
  return { left, history };
}

const readCompletely = (text: string, format: FormatName) =>
  read(text, format, () => ({ entries: undefined }));

const usually = <T>(...[usual, ...others]: readonly [T, ...T[]]) =>
  fc.oneof({ weight: 12, arbitrary: fc.constant(usual) }, fc.constantFrom(usual, ...others));

/** Mostly a plain operation, so that both readers have their turns. */
const operations = (format: FormatName, isOwn: boolean) => {
  const isEdn = format === 'edn' || format === 'porcupine-kv';
  const word = (text: string) => (isEdn ? `:${text}` : `"${text}"`);
  const nothing = isEdn ? 'nil' : 'null';
  const functions = format === 'porcupine-kv' ? ['get', 'put', 'append'] : ['read', 'write', 'txn'];
  /** Each process completes what it invokes. */
  const regular = (index: number) => ({
    type: word(Math.floor(index / 3) % 2 === 0 ? 'invoke' : 'ok'),
    process: String(index % 3),
    f: word(functions[0]!),
  });
  const values = fc.oneof(
    fc.nat(9).map(String),
    fc.constantFrom(
      nothing,
      '[1 2]',
      '[3,4]',
      `[1,${nothing}]`,
      `[2, 5]`,
      '-7',
      '"x 1"',
      '16777216',
    ),
    (isEdn ? ednValues : jsonValues).map(({ text }) => text),
  );
  const irregular = fc.record({
    type: fc.constantFrom('invoke', 'ok', 'fail', 'info').map(word),
    process: fc.constantFrom('0', '1', '2', word('nemesis')),
    f: fc.constantFrom(...functions).map(word),
  });
  const fields = fc.record({
    value: values,
    key: format === 'porcupine-kv' ? usually('"k"', '7') : usually('', '7', '"k"', nothing),
    error: usually('', word('timeout'), '"no \\"x\\""', nothing, '[1 2]'),
    node: usually('', '"n1"'),
    other: usually('', 'true', '1.5', '"é"'),
  });
  return fc
    .tuple(
      fc.oneof({ weight: 6, arbitrary: fc.constant(undefined) }, irregular),
      fields,
      usually(', ', ',', ' ', ' ,  '),
      usually('\n', '\r\n', ' \n', ',\n', '\n\n', ' ', '}\n'),
    )
    .map(([who, said, between, after]) => (index: number) => {
      const times = isOwn ? { index: String(index), timeNs: String(5 * index) } : {};
      const pairs = Object.entries({ ...times, ...(who ?? regular(index)), ...said }).filter(
        ([, text]) => text !== '',
      );
      const field = ([name, text]: readonly [string, string]) =>
        isEdn ? `:${name} ${text}` : `"${name}":${text}`;
      return `{${pairs.map(field).join(between)}}${after}`;
    });
};

describe.each([
  ['edn', false],
  ['porcupine-kv', false],
  ['jsonl', false],
  ['jsonl', true],
] as const)("%s, dsp's own: %s", (format, isOwn) => {
  const head = isOwn ? ownHeader : '';

  test('both readers give the same history', async () => {
    const lines = fc.array(operations(format, isOwn), { minLength: 1, maxLength: 12 });
    await fc.assert(
      fc.property(lines, (written) => {
        const text = head + written.map((line, index) => line(index)).join('');
        const { history } = readQuickly(text, format);
        expect(history).toEqual(readCompletely(text, format));
      }),
      { numRuns: scaled(4000) },
    );
  });
});

const logPrefixes = [
  '',
  'INFO  jepsen.util - ',
  'INFO app - ',
  'INFO [2020-01-02 03:04:05,678] jepsen.util - ',
];

/** Mostly an operation that fits those before it. */
const logLines = (usualPrefix: string) =>
  fc
    .record({
      prefix: usually(
        usualPrefix,
        ...logPrefixes,
        '; ',
        '  ',
        '12 ',
        'INFO jepsen.core - saw ',
        'é ',
      ),
      process: usually('', '0', '07', '-1', '9999999', '99999999', ':nemesis'),
      type: usually('', 'invoke', 'ok', 'OK'),
      outcome: fc.constantFrom('ok', 'fail', 'info'),
      f: usually('read', 'write', 'a/b', 'cas?'),
      value: fc.oneof(
        fc.constantFrom('nil', '3', '[1 2]', '[4 nil]', ':timed-out'),
        fc.constantFrom('', '-7', '"x"', ':nil', ':1', '[[:r 1 [2]]]', '[1 2', ':a :b'),
        ednValues.map(({ text }) => text),
      ),
      space: usually('\t', ' ', ' \t '),
      end: usually('\n', '\r\n', ' \n', '', '\t:timeout\n', '\tno leader\n', ']\n'),
      after: usually(
        '',
        '\n',
        'WARN jepsen.core - failed\n',
        '\tat a.b(C)\n',
        'Some words here.\n',
        `${usualPrefix}1\n`,
      ),
    })
    .map(({ prefix, process, type, outcome, f, value, space, end, after }) => (index: number) => {
      const usualType = Math.floor(index / 3) % 2 === 0 ? 'invoke' : outcome;
      const words = [process || index % 3, `:${type || usualType}`, `:${f}`, value];
      return prefix + words.join(space) + end + after;
    });

test.each(logPrefixes)(
  'both readers give the same history of a log with the prefix "%s"',
  async (prefix) => {
    const lines = fc.array(logLines(prefix), { minLength: 6, maxLength: 20 });
    await fc.assert(
      fc.property(lines, (written) => {
        const first = `${prefix}:nemesis :info :start nil\n`;
        const text = first + written.map((line, index) => line(index)).join('');
        expect(readQuickly(text, 'jepsen-log').history).toEqual(readCompletely(text, 'jepsen-log'));
      }),
      { numRuns: scaled(2000) },
    );
  },
);

test.each([
  ['jepsen-log', '0\t:invoke\t:cas\t[1 2]', '0\t:ok\t:cas\t[1 2]'],
  [
    'jepsen-log',
    'INFO jepsen.util - 0 :invoke :read nil',
    'INFO jepsen.util - 0 :fail :read :timed-out',
  ],
  [
    'edn',
    '{:process 0, :type :invoke, :f :write, :value [7 1]}',
    '{:process 0, :type :ok, :f :write, :value [7 1]}',
  ],
  [
    'edn',
    '#jepsen.history.Op{:index 0, :time 5, :type :invoke, :process 0, :f :txn, :value [[:r 1 nil]]}',
    '#jepsen.history.Op{:index 1, :time 6, :type :ok, :process 0, :f :txn, :value [[:r 1 [1 2]]]}',
  ],
] as const)(
  '%s: only the first operation of each function is left to the complete reader',
  (format, first, second) => {
    const { left, history } = readQuickly(`${first}\n${second}\n`, format);
    expect(left).toBe(1);
    expect(history.entries).toHaveLength(2);
  },
);
