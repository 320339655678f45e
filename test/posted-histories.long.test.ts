/** One small history in every form in which people post it, however they saved it. */
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { checkHistory } from '../checkers/check-history.ts';
import { makeChecker } from '../checkers/registry.ts';
import { parseHistory } from '../src/store/formats/read-history.ts';
import { limitVerdict } from '../src/judge/malformed.ts';

type Row = readonly [process: number, type: string, f: string, value: number | null];
type Form = (rows: readonly Row[]) => string;

/** Valid if the last read returns 2. */
const reading = (value: number): Row[] => [
  [0, 'invoke', 'write', 1],
  [0, 'ok', 'write', 1],
  [0, 'invoke', 'write', 2],
  [0, 'ok', 'write', 2],
  [2, 'invoke', 'write', 3],
  [2, 'fail', 'write', 3],
  [1, 'invoke', 'read', null],
  [1, 'ok', 'read', value],
];

const words = ([process, type, f, value]: Row): string =>
  `${process} :${type} :${f} ${value ?? 'nil'}${type === 'fail' ? ' no leader: (n1 "2x' : ''}`;
const map = ([process, type, f, value]: Row): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value ?? 'nil'}}`;
const object = ([process, type, f, value]: Row): string =>
  `{"process": ${process}, "type": "${type}", "f": "${f}", "value": ${value}}`;
const lines =
  (write: (row: Row, i: number) => string, before = '', after = ''): Form =>
  (rows) =>
    `${before}${rows.map(write).join('\n')}${after}\n`;
const logged = (prefix: string): Form =>
  lines((row) => prefix + words(row), `${prefix}Relative time begins now\n`);
const printed = String.raw`:x [#object[a.B 0x1f "]"] #object["[B" 0x2 {:a 1}] #<A b>], :p #"\d\"", :v #'a/b}`;

const forms = {
  'history.txt': lines(words),
  'cat -n': lines((row, i) => `     ${i + 1}\t${words(row)}`),
  'an old log': logged('INFO  jepsen.util - '),
  'a log of 0.3.12': logged('2026-08-02 09:01:37,100{GMT} INFO [jepsen worker 0] jepsen.print: '),
  'a terminal': logged(
    '\u001B[32mINFO\u001B[0m [2026-08-02 09:01:37,100] jepsen worker 0 - jepsen.util ',
  ),
  'another logger': logged('control-1 | INFO my.test - '),
  'a JSON log': lines((row) =>
    JSON.stringify({ message: words(row).replaceAll(' ', '\t'), logger_name: 'jepsen.util' }),
  ),
  'EDN maps': lines(map),
  'a vector with comments': lines((row) => `${map(row)}, ; seen`, '; 0 :ok :read 1\n[', '\n]'),
  'a def': lines(map, "(ns a.b)\n(def stale\n (h/history '[", ']))'),
  'Java objects': lines((row) => `${map(row).slice(0, -1)} ${printed}`),
  'EDN with capitals': lines((row) =>
    map(row).replace(':type', ':Type').replace(':value', ':VALUE'),
  ),
  'JSON lines': lines(object),
  'JSON with capitals': lines((row) => object(row).replace('value', 'Value')),
  'JSON over many lines': lines((row) => object(row).replaceAll(',', ',\n')),
  'JSON with comments and commas': lines(
    (row) => `${object(row).slice(0, -1)}, "u": ["a://,]",], /* "} */ }, // a {`,
    '/* one\n run */ [ // all\n',
    '\n]',
  ),
} satisfies Record<string, Form>;

const habits: readonly ((text: string) => string)[] = [
  (text) => text.replaceAll(/ (?=[:"]\w)|(?<=:write|:read) /g, '\t'),
  (text) => `# Run 3\n\`\`\`clojure\n${text}\`\`\`\nAny ideas?`,
  (text) => `[Bug] Last night's "stale" read (etcd 3.5):\n\n${text}`,
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => `\uFEFF${text}`,
];

const checker = makeChecker({ checker: 'linearizable', options: { model: 'register' } });

async function verdictOf(text: string): Promise<string> {
  const history = parseHistory(text, 'file');
  const { verdict } = await checkHistory(checker, history);
  return limitVerdict(verdict, history.torn, history.problems).verdict.verdict;
}

describe.each(Object.entries(forms))('%s', (_, form) => {
  test.each([
    [2, 'valid'],
    [1, 'invalid'],
  ])(
    'a read of %i is %s with any of tabs, a fence, a title, CRLF and a BOM',
    async (value, verdict) => {
      const texts = [form(reading(value))];
      for (const habit of habits) texts.push(...texts.map(habit));
      for (const text of texts) {
        const { entries } = parseHistory(text, 'file', 'auto', { strict: true });
        expect(entries.map((each) => [each.process, each.type, each.f, each.value])).toEqual(
          reading(value),
        );
        expect(await verdictOf(text)).toBe(verdict);
      }
    },
  );
});

test.each([
  'history.txt',
  'cat -n',
  'an old log',
  'a log of 0.3.12',
  'another logger',
  'a terminal',
  'a JSON log',
  'EDN maps',
  'JSON lines',
] as const)('%s: a stale read that is cut off anywhere gives no verdict', async (name) => {
  const whole = stripVTControlCharacters(forms[name](reading(1))).trimEnd();
  const last = whole.split('\n').at(-1)!.trimStart();
  for (let cut = 1; cut < last.length; cut++) {
    const verdict = await verdictOf(`${whole.slice(0, -cut)}\n`);
    expect([last.slice(0, -cut), verdict]).toEqual([last.slice(0, -cut), 'unknown']);
  }
});

test.each([
  '...',
  '[snip]',
  '5 :invke :write 1',
  '5 :invoke :cas 1 2]',
  '5 :invoke :read nil6 :invoke :write 1',
  '5 :invoke :write #object[a.B 0x1f "x"]',
  '{:process 5 :type :invoke :f :write :value #object[a.B 0x1f "x"]}',
  'ocess 5, :type :invoke, :f :write, :value 1',
  '{"process": 5, "type": "invoke", "f": "write", "Value": 1, "VALUE": 2}',
  '{"process": 5, "type": "invoke", "f": "write", "value": [,]}',
])('%j may hide an operation, so there is no verdict', async (damage) => {
  for (const form of [forms['history.txt'], forms['EDN maps'], forms['JSON lines']])
    for (const value of [1, 2]) {
      const text = form(reading(value)).replace('\n', `\n${damage}\n`);
      expect(await verdictOf(text)).toBe('unknown');
    }
});

test('a title is a note, named after the problems', () => {
  expect(
    parseHistory('Last night\n0 :ok :read 1\n0 :invoke :read nil\n', 'file').problems,
  ).toMatchObject({
    count: 1,
    first: [
      expect.stringContaining('file:2:'),
      'file:1: is not an operation and was skipped: "Last night"',
    ],
  });
});

test('a log is recognised after a long setup, and its stack traces are skipped', async () => {
  const setup = 'INFO [2026-08-02 09:01:37,100] jepsen node n1 - jepsen.db Setting up\n'.repeat(
    2500,
  );
  const crash =
    'WARN jepsen.core - crashed\njava.io.IOException: {:a 1}\n\tat a.B(B.java:1)\n\t... 3 more\n';
  expect(await verdictOf(setup + forms['a terminal'](reading(2)) + crash)).toBe('valid');
});

test('a key and a large number are read exactly under capitalised names', () => {
  const write = (process: number, value: string): string =>
    `{"process":${process},"type":"invoke","f":"write","Key":"k",${value}}\n`;
  const { entries } = parseHistory(
    write(0, '"Value":9007199254740993') + write(1, '"value":1'),
    'file',
  );
  expect(entries).toMatchObject([
    { key: 'k', value: '9007199254740993' },
    { key: 'k', value: 1 },
  ]);
});
