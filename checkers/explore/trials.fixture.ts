/** Builds the references and trials of an exploration for tests. */
import type {
  ExploreMarks,
  Observation,
  References,
  Reply,
  Row,
  RowChange,
  Trial,
} from '../../src/core/model/explore.ts';
import type { Ruling } from './ruling.ts';

export type Opening = ExploreMarks['explore-subject'];
/** Called for each repetition, so that its ids can differ. */
type Run = () => Observation;

const replyOf = (status: number): Reply => ({
  outcome: status < 400 ? 'accepted' : status < 500 ? 'refused' : 'failed',
  status: String(status),
});

/** The status 0 stands for a request that was not sent. */
export function seen(
  statuses: number[],
  rows: RowChange[] = [],
  more: Partial<Observation> = {},
): Observation {
  const replies = statuses.map((status) => (status === 0 ? null : replyOf(status)));
  return { replies, rows, reads: {}, broken: {}, statements: [], ...more };
}

let lastId = 100;
export const inserted = (table: string, row: Row = {}) => ({
  table,
  after: { id: ++lastId, ...row },
});

export const updated = (column: string, from: unknown, to: unknown): RowChange => ({
  table: 'users',
  before: { id: 1, [column]: from },
  after: { id: 1, [column]: to },
});

const shape = { key: ['id'], times: [], generated: ['id'], references: { parent: 'orders' } };

export function opening(
  alone: Run[],
  serial: Run[],
  more: Partial<References> = {},
  method = 'POST',
): Opening {
  const ids = ['a', 'b'].slice(0, alone.length);
  const twice = (run: Run) => [run(), run()];
  const requests = ids.map((id) => ({ id, action: id, line: `${method} /${id}`, node: 'api' }));
  const references = {
    nothing: twice(() => seen(ids.map(() => 0))),
    alone: alone.map(twice),
    serial: serial.map(twice),
    later: [],
    tables: { users: shape, orders: shape, lines: shape, audit_log: shape },
    ignore: [],
    isOpenEnded: false,
    isSpaced: true,
    intents: {},
    ...more,
  };
  return { subject: { id: ids.join('+'), requests }, references, isRestarted: false };
}

/** Two requests that always succeed. `rowsOf` gets the actors in the order in which they ran. */
export const pair = (
  rowsOf: (order: number[]) => RowChange[],
  more?: Partial<References>,
  method?: string,
): Opening =>
  opening(
    [() => seen([200, 0], rowsOf([0])), () => seen([0, 200], rowsOf([1]))],
    [() => seen([200, 200], rowsOf([0, 1])), () => seen([200, 200], rowsOf([1, 0]))],
    more,
    method,
  );

export const single = (
  rowsOf: (times: number) => RowChange[],
  more?: Partial<References>,
): Opening => opening([() => seen([200], rowsOf(1))], [() => seen([200], rowsOf(2))], more);

export const trialOf = (observed: Observation, statement = '#1'): Trial => ({
  observed,
  disturbance:
    observed.replies.length === 2
      ? { kind: 'race', first: 0, switches: [statement] }
      : { kind: 'cut', statement },
});

/** A ruling without its scope: `violation lost-work orders`. */
export const briefRuling = ({ grade, type, title }: Ruling): string => `${grade} ${type} ${title}`;
