import { expect, test } from 'vitest';
import {
  depositRace,
  judgeMarks,
  type Mark,
  observation,
  statements,
} from '../../../test/support/explored.ts';
import type { Observation, Row, Trial } from '../../core/model/explore.ts';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { exploreRedactor } from './redaction.ts';

const trialOf = (
  changes: Partial<Observation>,
  statement = '',
): Trial & { isRepetition: boolean } => ({
  disturbance: { kind: 'cut', statement },
  observed: observation(changes),
  isRepetition: false,
});

test('a secret of a row that a digest leaves out is hidden where it is quoted', () => {
  using _ = redactionScope();
  const rows = [1, 2].map((id) => ({ table: 'users', after: { id, api_key: `CANARY${id}71x` } }));
  const trial = trialOf({ rows, broken: { unique: 'got CANARY271x' } });
  const digest = { ...trial, observed: { ...trial.observed, rows: [{ ...rows[0]!, count: 2 }] } };
  const shown = exploreRedactor(() => digest as never)('explore-trial', trial);
  expect(JSON.stringify(shown)).not.toContain('CANARY');
  expect(shown.observed.rows).toMatchObject([{ after: { id: 1 }, count: 2 }]);
});

test('no canary stays in rows, reads, statements, ids or messages', () => {
  using _ = redactionScope();
  redactor().names.add(['iban']);
  const sql = "UPDATE users SET password = 'CANARY a'";
  const rows = Object.entries({
    audit: { what: 'issued CANARY71x' },
    sessions: { id: 'CANARY71x', data: 'a:1:{s:4:"name"; s:20:"CANARY with some spaces";}' },
    users: {
      iban: 'CANARY',
      digest: `$2b$12$${'CANARY'.repeat(9)}`,
      profile: '{"apiKey":"CANARY"}',
    },
    settings: { name: 'app.secret', value: 'CANARY72x' },
  }).map(([table, after]) => ({ table, after }));
  const trial = trialOf(
    {
      rows,
      reads: { me: { CANARY71x: 1, credentials: [{ pin: 'CANARY' }] } },
      statements: statements([`0 ${sql}`]),
      replies: [{ outcome: 'accepted', status: '200', assertion: 'got CANARY71x' }],
      broken: { unique: 'got [{"iban":"CANARY"}]' },
      openTransaction: sql,
      crash: 'cannot reach postgres://app:CANARY@db',
    },
    `0 ${sql}`,
  );
  const shown = exploreRedactor()('explore-trial', {
    ...trial,
    again: trial.observed,
    unrecovered: trial.observed,
  });
  expect(JSON.stringify(shown)).not.toContain('CANARY');
  expect(shown.disturbance).toMatchObject({ statement: shown.observed.statements[0]!.id });
  expect(shown.again).toEqual(shown.observed);
  expect(shown.observed.rows[0]!.after).toEqual({
    what: `issued ${String(shown.observed.rows[1]!.after!['id'])}`,
  });
});

test('values stay equal or different, also when a secret is recognised in between', () => {
  using _ = redactionScope();
  const redact = exploreRedactor();
  const long = 'x '.repeat(20_000);
  const values = [
    'Zk39dkQx',
    btoa('Zk39dkQx'),
    '[secret-1]',
    'Late39dk',
    5,
    '5',
    null,
    '',
    `${long}a`,
    `${long}b`,
  ];
  const shown = (): Row => {
    const rows = [
      {
        table: 't',
        after: { password: values.filter((each) => each !== 'Late39dk'), note: values },
      },
    ];
    return redact('explore-trial', trialOf({ rows })).observed.rows[0]!.after!;
  };
  const first = shown();
  redactor().addSecret('Late39dk');
  expect(shown()).toEqual(first);
  for (const list of Object.values(first) as unknown[][]) {
    expect(new Set(list).size).toBe(list.length);
    expect(list).toContain(null);
  }
  expect(JSON.stringify(first).length).toBeLessThan(3000);
});

let tick = 0;
const padding = 'x '.repeat(2000);

test.each<[string, (deposits: number) => Row]>([
  ['a secret number', (n) => ({ secret: n })],
  ['the end of a huge value', (n) => ({ body: padding + n })],
  ['a huge value with a time', (n) => ({ body: `${padding} 2026-01-01T10:00:00.${tick++}Z ${n}` })],
  [
    'stored JSON with a random token',
    (n) => ({ body: JSON.stringify({ padding, token: `Zk39dkQx${tick++}`, n }) }),
  ],
])(
  'a lost update of %s is found after redaction, and a correct race passes',
  async (_name, rowAfter) => {
    using _ = redactionScope();
    const redact = exploreRedactor();
    const verdicts = [];
    for (const kept of [1, 2]) {
      const marks = depositRace(rowAfter, kept).map(([name, value]): Mark => [
        name,
        redact(name, value),
      ]);
      verdicts.push((await judgeMarks(marks)).verdict.verdict);
    }
    expect(verdicts).toEqual(['invalid', 'valid']);
  },
);

test('a violation that only a hidden number shows keeps its grade', async () => {
  using _ = redactionScope();
  redactor().names.add(['balance']);
  const redact = exploreRedactor();
  const raw = depositRace((balance) => ({ balance }), 7);
  const redacted = (grade: { isViolation?: true }): Mark[] =>
    raw.map(([name, value]) => [name, redact(name, { ...value, ...grade })]);
  const results = await Promise.all(
    [raw, redacted({ isViolation: true }), redacted({})].map(judgeMarks),
  );
  expect(results.map(({ verdict }) => verdict.verdict)).toEqual(['invalid', 'invalid', 'unknown']);
});
