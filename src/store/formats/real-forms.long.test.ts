import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import AdmZip from 'adm-zip';
import { afterAll, describe, expect, test } from 'vitest';
import { checkHistory } from '../../../checkers/check-history.ts';
import { makeChecker } from '../../../checkers/registry.ts';
import { limitVerdict } from '../../judge/malformed.ts';
import { withNilHint } from '../../judge/nil-hint.ts';
import type { ReadHistory } from './history-builder.ts';
import { parseHistory, readHistoryFile } from './read-history.ts';

const root = mkdtempSync(join(tmpdir(), 'dsp-real-forms-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function read(files: Record<string, string | Buffer>, path = '.'): ReadHistory {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return readHistoryFile(join(folder, path));
}

async function judge(source: string | ReadHistory, checker: string, options = {}) {
  const history = typeof source === 'string' ? parseHistory(source, 'file') : source;
  const result = await checkHistory(makeChecker({ checker, options }), history);
  const { verdict } = limitVerdict(result.verdict, false, history.problems).verdict;
  return withNilHint({ ...result, verdict });
}

/** `process type f value`, and the time if there is one. */
type Line = readonly [process: number, type: string, f: string, value: string, time?: unknown];

const edn = (lines: readonly Line[]): string =>
  lines
    .map(([process, type, f, value, time]) => {
      const when =
        time === undefined
          ? ''
          : `, :time ${typeof time === 'bigint' ? time : JSON.stringify(time)}`;
      return `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${when}}\n`;
    })
    .join('');

const text = (lines: readonly Line[]): string =>
  lines.map(([process, type, f, value]) => `${process}\t:${type}\t:${f}\t${value}\n`).join('');

const call = (process: number, f: string, input: string, output = input): Line[] => [
  [process, 'invoke', f, input],
  [process, 'ok', f, output],
];

describe('times', () => {
  const lines = [
    ...call(0, 'add', '7'),
    ...call(1, 'read', 'nil', '[]'),
    ...call(1, 'read', 'nil', '[7]'),
  ];
  const ms = [100, 102, 9100, 9102, 9500, 9502];
  const timed = (timeOf: (ms: number) => unknown): string =>
    edn(lines.map(([process, type, f, value], at) => [process, type, f, value, timeOf(ms[at]!)]));
  const dateOf = (each: number): string => new Date(1.78e12 + each).toISOString();
  const log = lines
    .map(
      (line, at) =>
        `${dateOf(ms[at]!).replace('T', ' ').replace('.', ',').slice(0, -1)}{GMT}\tINFO\t[w] jepsen.util: ${text([line])}`,
    )
    .join('');
  const stale = (source: string, staleMsMax: number) =>
    judge(source, 'set-full', { staleIsViolation: true, staleMsMax });

  test.each([
    ['nanoseconds', timed((each) => each * 1e6)],
    ['nanoseconds since 1970', timed((each) => BigInt(1.78e12 + each) * 1_000_000n)],
    ['dates', timed(dateOf)],
    ['the dates of a log', log],
  ])('%s say how stale a read is', async (_, source) => {
    expect((await stale(source, 1000)).summary).toContain('8,998 ms later');
    expect((await stale(source, 9000)).verdict).toBe('valid');
  });

  test.each([
    ['none', text(lines)],
    ['milliseconds since 1970', timed((each) => 1.78e12 + Math.round(each / 2))],
    ['microseconds since 1970', timed((each) => 1.78e15 + each * 1000)],
    ['a missing one', timed((each) => (each === 9100 ? undefined : each * 1e6))],
    ['ones far out of order', timed((each) => (each === 102 ? 6e10 : each * 1e6))],
  ])(
    'with %s, a limit in milliseconds is refused and no duration is printed',
    async (_, source) => {
      await expect(stale(source, 1000)).rejects.toThrowError('has no times');
      expect((await stale(source, 0)).summary).toMatch(/of client 1 later$/);
      expect((await judge(source, 'set-full')).summary).toMatch(/1 stale$/);
    },
  );

  test('thousands of lines between two operations are not a duration', async () => {
    const others = Array.from({ length: 600 }, () => call(2, 'read', '[1 nil]')).flat();
    const lost = [...call(0, 'write', '[0 1]'), ...others, ...call(1, 'read', '[0 nil]')];
    expect((await judge(text(lost), 'linearizable', { model: 'register' })).summary).toContain(
      'read null, after 1',
    );
  });
});

describe("Maelstrom's stores", () => {
  const added = text(call(0, 'add', '1'));
  const logged = (lines: string): string => lines.replaceAll(/^(?=\d)/gm, 'INFO jepsen.util - ');
  const error =
    '1\t:invoke\t:add\t2\n1\t:info\t:add\t2\tindeterminate: Malformed response to\n\n{:type "add"}\n\n... but instead received\n';
  const settings = 'INFO jepsen.core - Running test:\n{:gens [({:f :read}\n         ...)]}\n';

  test.each([
    ['settings that end with dots', settings + logged(added), 0],
    ['an error of many lines', error + added, 0],
    ['such an error in a log', logged(error + added), 0],
    ['a gap after the settings', `${settings}...\n${logged(added)}`, 1],
    ['a damaged operation after such an error', `${error}:ok\t:add\t3\n${added}`, 1],
    [
      'a stray line after an error of one word',
      `1\t:invoke\t:add\t2\n1\t:info\t:add\t2\t:timeout\n[1 2\n${added}`,
      1,
    ],
  ])('%s: %#', (_, source, problems) => {
    expect(parseHistory(source, 'file').problems.count).toBe(problems);
  });

  test('a read of nil is the empty set', async () => {
    const empty = call(0, 'read', 'nil');
    const add = call(0, 'add', '1');
    const full = call(0, 'read', 'nil', '[1]');
    expect((await judge(edn([...empty, ...add, ...full]), 'set-full')).verdict).toBe('valid');
    expect((await judge(edn([...add, ...empty]), 'set')).verdict).toBe('invalid');
  });

  test('the final polls come from history.txt, and are unknown without it', async () => {
    const sends = [0, 1, 2].flatMap((at) =>
      call(0, 'send', `[[:send "k" ${at}]]`, `[[:send "k" [${at} ${at}]]]`),
    );
    const first = call(1, 'poll', '[[:poll]]', '[[:poll {"k" [[0 0]]}]]');
    const files = {
      'history.edn': edn([...sends, ...first, ...call(2, 'poll', '[[:poll]]')]),
      'history.txt': text([
        ...sends,
        ...first,
        ...call(2, 'poll', '[[:poll]]', '[[:poll {"k" [[0 0] [2 2]]}]]'),
      ]),
    };
    expect((await judge(read(files), 'log')).verdict).toBe('invalid');
    expect((await judge(read(files, 'history.edn'), 'log')).verdict).toBe('unknown');
  });

  test.each(['store', 'store/g-set'])('%s without a link stands for its newest test', (path) => {
    const files = {
      'store/g-set/20260102T090000.000Z/history.txt': added,
      'store/g-set/20251231T090000.000Z/history.txt': text(call(0, 'add', '2')),
    };
    const { entries, problems } = read(files, path);
    expect(entries[0]!.value).toBe(1);
    expect(problems.first[0]).toMatch(/has 2 tests, and only .*20260102T090000.000Z was checked/);
  });

  test.each([
    ['{:type "echo_ok", :echo "a"}', 'valid'],
    ['"a"', 'valid'],
    ['{:type "echo_ok", :echo "b"}', 'invalid'],
    ['nil', 'invalid'],
  ])('the echo %s of "a" is %s', async (output, verdict) => {
    expect((await judge(edn(call(0, 'echo', '"a"', output)), 'echo')).verdict).toBe(verdict);
  });

  test('an unknown function suggests --rename', async () => {
    const refusal = judge(edn(call(0, 'broadcast', '1')), 'set-full');
    await expect(refusal).rejects.toHaveProperty(
      'hint',
      expect.stringContaining('--rename broadcast=add'),
    );
  });
});

describe('a read of nil', () => {
  test.each([
    ['cas-register', call(0, 'write', '5'), (value: string) => call(1, 'read', 'nil', value)],
    [
      'multi-register',
      call(0, 'txn', '[[:w :x 5]]'),
      (value: string) => call(1, 'txn', '[[:r :x nil]]', `[[:r :x ${value}]]`),
    ],
  ])(
    'of a %s matches any value only with the option, which a hint names',
    async (model, write, readOf) => {
      const nil = edn([...write, ...readOf('nil')]);
      const other = edn([...write, ...readOf('4')]);
      const lastOf = async (source: string) =>
        (await judge(source, 'linearizable', { model })).findings.at(-1)!.summary;
      expect(await lastOf(nil)).toContain('nilMatchesAny=true');
      expect(await lastOf(other)).not.toContain('nilMatchesAny');
      expect((await judge(nil, 'linearizable', { model, nilMatchesAny: true })).verdict).toBe(
        'valid',
      );
      expect((await judge(other, 'linearizable', { model, nilMatchesAny: true })).verdict).toBe(
        'invalid',
      );
    },
  );
});

describe('excerpts', () => {
  const excerpt = (calls: string): string =>
    calls.replaceAll(/(\d) (\w+) ([^;]+);? ?/g, '{:process $1, :type :ok, :f :$2, :value $3}\n');
  const register = ['linearizable', { model: 'cas-register' }] as const;
  test.each([
    ['0 write 1; 0 write 2; 1 read 2; 1 read 1', 'invalid', register],
    ['0 write [7 1]; 0 write [7 2]; 0 read [7 1]', 'invalid', register],
    ['0 write 1; 0 write 2; 1 read 1', 'unknown', register],
    ['0 read 9; 0 cas [9 1]; 0 write 9', 'unknown', register],
    ['0 write 1; 0 write 1; 0 write 2; 0 read 1', 'unknown', register],
    ['0 read [8 9]; 0 add 1; 0 read [1 8 9]', 'unknown', ['set-full', {}]],
    ['0 read [8 9]; 0 add 1; 0 read [8 9]', 'invalid', ['set-full', {}]],
    ['0 add 1; 0 read 500', 'unknown', ['counter', {}]],
    ['0 generate 4; 1 generate 4', 'invalid', ['unique-ids', {}]],
    ['0 read {0 4, 1 5}', 'invalid', ['bank', { total: 10 }]],
  ] as const)('%s is %s', async (calls, verdict, [checker, options]) => {
    expect((await judge(excerpt(calls), checker, options)).verdict).toBe(verdict);
  });
});

describe("MIT 6.5840's versioned puts", () => {
  type Step = readonly [op: 0 | 1, value: string, version: number, error: string];
  const record = ([Op, Value, Version, Err]: Step, at: number) => ({
    Input: Op === 1 ? { Op, Key: 'k', Value, Version } : { Op, Key: 'k', Value: '', Version: 0 },
    Output: Op === 1 ? { Value: '', Version: 0, Err } : { Value, Version, Err },
    Call: 2 * at,
    Return: 2 * at + 1,
  });
  const first: Step = [1, 'a', 0, 'OK'];
  test.each<[string, Step[]]>([
    [
      'valid',
      [
        [0, '', 0, 'ErrNoKey'],
        [1, 'x', 3, 'ErrNoKey'],
        first,
        [1, 'b', 0, 'ErrVersion'],
        [0, 'a', 1, 'OK'],
      ],
    ],
    ['valid', [first, [1, 'b', 1, 'ErrMaybe'], [1, 'c', 1, 'ErrMaybe'], [0, 'b', 2, 'OK']]],
    ['invalid', [first, [1, 'b', 1, 'OK'], [0, 'a', 1, 'OK']]],
    ['invalid', [first, [1, 'b', 0, 'OK']]],
    ['invalid', [first, [1, 'b', 1, 'ErrVersion']]],
    ['invalid', [first, [0, 'a', 2, 'OK']]],
    ['invalid', [first, [0, '', 0, 'ErrNoKey']]],
  ])('are %s in %j', async (verdict, steps) => {
    const rename = { 0: 'get', 1: 'put' };
    const history = parseHistory(JSON.stringify(steps.map(record)), 'file', 'auto', { rename });
    expect(history.problems.first).toEqual([]);
    expect((await judge(history, 'linearizable', { model: 'kv' })).verdict).toBe(verdict);
  });
});

describe("dbcop's JSON", () => {
  const forms = {
    current: (from: number | null, to: number, committed: boolean) => ({
      events: [{ Read: { variable: 3, version: from } }, { Write: { variable: 3, version: to } }],
      committed,
    }),
    first: (from: number | null, to: number, success: boolean) => ({
      events: [from ?? 0, to].map((value, at) => ({
        write: at === 1,
        variable: 3,
        value,
        success: true,
      })),
      success,
    }),
  };
  describe.each(Object.entries(forms))('in its %s form', (_, update) => {
    test.each([
      [1, true, 'valid'],
      [null, true, 'invalid'],
      [null, false, 'valid'],
    ])(
      'a second update from version %s, committed: %s, is %s',
      async (from, isCommitted, verdict) => {
        const data = [[update(null, 1, true)], [update(from, 2, isCommitted)]];
        const options = { consistency: 'serializable' };
        for (const file of [data, { params: { id: 0 }, info: 'generated', data }])
          expect((await judge(JSON.stringify(file, null, 1), 'rw-register', options)).verdict).toBe(
            verdict,
          );
      },
    );
  });

  test.each([
    [
      '[[{"events": [{"Scan": {}}], "committed": true}]]',
      'session 1, transaction 1: expected a Read or a Write',
    ],
    ['[[{"events": []}]]', 'expected events and committed'],
    ['[[{"events": [', 'cut off'],
  ])('%s is refused', (source, message) => {
    expect(() => parseHistory(source, 'file')).toThrowError(message);
  });
});

describe('archives', () => {
  const history = edn(call(0, 'add', '1'));

  test('a name 30,000 folders deep is refused before its folders are listed', () => {
    const archive = new AdmZip();
    archive.addFile('ab'.repeat(30_000), Buffer.from(history));
    const file = Buffer.from(
      archive.toBuffer().toString('latin1').replaceAll('abab', 'a/a/'),
      'latin1',
    );
    expect(() => read({ file }, 'file')).toThrowError('nested too deeply');
  });

  test('4 GiB of zeros are refused by their beginning', () => {
    const file = Buffer.concat(Array(4096).fill(gzipSync(Buffer.alloc(2 ** 20))) as Buffer[]);
    expect(() => read({ file }, 'file')).toThrowError('unknown history format');
  });

  test('gzip of many members and pieces is read whole, and damage at its end is an error', () => {
    const member = gzipSync(
      Array.from({ length: 5000 }, (_, at) => edn(call(0, 'add', `${at * 7919}`))).join(''),
    );
    const file = Buffer.concat([member, member]);
    expect(read({ file }, 'file').entries).toHaveLength(20_000);
    file[file.length - 6]! ^= 1;
    expect(() => read({ file }, 'file')).toThrowError('cannot be unpacked');
  });
});
