/** The marks of a small exploration, in which two deposits race, and their judgement. */
import { explore } from '../../checkers/explore/checker.ts';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import type { ExploreMarks, Observation, Row, Statement } from '../../src/core/model/explore.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { withTrialPictures } from '../../src/services/stories/trial-picture.ts';

export type Mark = readonly [keyof ExploreMarks, ExploreMarks[keyof ExploreMarks]];

const accepted = { outcome: 'accepted', status: '201' } as const;

export const observation = (changes: Partial<Observation> = {}): Observation => ({
  replies: [accepted, accepted],
  rows: [],
  reads: {},
  broken: {},
  statements: [],
  ...changes,
});

/** Each line is `actor text → result`, and also the id. */
export const statements = (lines: readonly string[]): Statement[] =>
  lines.map((id, i) => {
    const actor = Number(id[0]);
    const [text = '', result = 'no rows'] = id.slice(2).split(' → ');
    const link = { protocol: 'postgresql', from: 'api', to: 'db', connection: actor } as const;
    const times = { arrivedNs: 10 * i, endedNs: 10 * i + 5 };
    return {
      ...link,
      ...times,
      id,
      actor,
      text,
      result,
      parameters: [],
      isInTransaction: false,
      possibleErrors: [],
    };
  });

/** `rowAfter` gives the wallet after so many deposits, and `kept` is the number after the race. */
export function depositRace(rowAfter: (deposits: number) => Row, kept: number): Mark[] {
  const after = (deposits: number, changes?: Partial<Observation>): Observation => {
    const [before, row] = [0, deposits].map((n) => Object.assign({ id: 1 }, rowAfter(n)));
    return observation({ rows: [{ table: 'wallets', before: before!, after: row! }], ...changes });
  };
  const twice = <T>(make: () => T): T[] => [make(), make()];
  const request = { id: 'deposit', action: 'deposit', line: 'POST /deposits', node: 'api' };
  const subject = { id: 'deposit+deposit', requests: [request, request] };
  const references = {
    nothing: twice(() => observation({ replies: [null, null] })),
    alone: [
      [accepted, null],
      [null, accepted],
    ].map((replies) => twice(() => after(1, { replies }))),
    serial: twice(() => twice(() => after(2))),
    later: twice(() => [accepted, accepted]),
    tables: { wallets: { key: ['id'], times: [], generated: [], references: {} } },
    ignore: [],
    isOpenEnded: false,
  };
  const reads = (actor: number): string[] => [
    `${actor} SELECT balance FROM wallets WHERE id = 1 → balance=0`,
    ...Array.from({ length: 50 }, (_, i) => `${actor} SELECT * FROM settings_${i}`),
  ];
  const writes = [1, 0].map(
    (actor) => `${actor} UPDATE wallets SET balance = 1 WHERE id = 1 → UPDATE 1`,
  );
  const observed = after(kept, { statements: statements([...reads(0), ...reads(1), ...writes]) });
  const disturbance = { kind: 'race', first: 0, switches: [writes[1]!] } as const;
  const coverage = [
    { subject: subject.id, kind: 'races', tried: 1, planned: 1, statements: 0 },
  ] as const;
  return [
    ['explore-subject', { subject, references, isRestarted: kept !== 2 }],
    ['explore-trial', { disturbance, observed, isRepetition: kept !== 2 }],
    ['explore-ended', { coverage, seconds: 2, hasWritten: true, restless: [] }],
  ];
}

export async function judgeMarks(marks: readonly Mark[]): Promise<CheckResult> {
  const entries = marks.map(([f, value], index) => ({ index, process: 'phase', f, value }));
  const input = { history: { entries } } as unknown as CheckInput;
  return withTrialPictures(
    await explore.check(input, { timeMsMax: 60_000, memoryBytesMax: 2 ** 30 }),
    input,
  );
}
