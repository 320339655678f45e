import { expect, test } from 'vitest';
import type { Exchange } from '../../../core/model/exchange.ts';
import { deposit, kill, logOf, sql, told } from '../action-story.fixture.ts';

const once = [
  { timeNs: 9e9, process: 'phase', type: 'info', f: 'once', value: { action: 'deposit' } },
] as const;
const redis = (ms: number, text: string, result: string, more: Partial<Exchange> = {}): Exchange =>
  sql(9, ms, text, { protocol: 'redis', to: 'cache', result, ...more });

function raceUnderLock(...between: Exchange[]) {
  const section = (action: number, ms: number): Exchange[] => [
    redis(ms, `SET lock:3 t${action} PX 20 NX`, 'OK', { action }),
    sql(action, ms + 1, 'SELECT n FROM t WHERE id = 3', { action, result: 'n=1' }),
    sql(action, ms + 50, `UPDATE t SET n = ${action} WHERE id = 3`, { action, result: 'UPDATE 1' }),
  ];
  const wire = logOf(...section(17, 10), ...section(18, 40), ...between);
  const history = [deposit(17, 'api-1', [0, 100]), deposit(18, 'api-1', [0, 100]), once];
  return told('overwritten-under-lease', [17, 18], history, { wire })!;
}

test("shows another request's resent DEL that freed the lock", () => {
  const { result: _, ...unanswered } = redis(5, 'DEL lock:3', '', { from: 'api-2' });
  const { story, interleaving } = raceUnderLock(
    unanswered,
    redis(20, 'DEL lock:3', '1', { from: 'api-2' }),
  );
  expect(story!.join(' ')).toContain(
    'api-2 freed a lock with DEL lock:3, which it had sent before',
  );
  expect(interleaving!.columns).toEqual(['deposit 17', 'deposit 18', 'others']);
  expect(interleaving!.rows).toContainEqual(
    expect.objectContaining({ text: 'DEL lock:3', column: 2, note: 'api-2', relevance: 5 }),
  );
});

test('says that a lock expired if nothing freed it, and leaves out writes to other keys', () => {
  const { story, interleaving } = raceUnderLock(redis(20, 'DEL lock:4', '1', { from: 'api-2' }));
  expect(story!.join(' ')).toContain('Nothing freed lock:3');
  expect(interleaving!.columns).toHaveLength(2);
});

test('shows the writes of every node to a row, and the fault that hit a callback', () => {
  const update = (from: string, ms: number, state: string): Exchange =>
    sql(ms, ms, `UPDATE t SET state = '${state}' WHERE id = 17`, { from, result: 'UPDATE 1' });
  const hop = { protocol: 'http', from: 'worker', to: 'api-2', parameters: ['{"id":17}'] };
  const { result: _, ...callback } = sql(1, 220, 'POST /hook', hop);
  const wire = logOf(callback, update('api-1', 300, 'paid'), update('api-2', 900, 'new'));
  const history = [deposit(17, 'api-1', [0, 10]), kill('api-2', 200), kill('api-1', 2000), once];
  const { story, interleaving } = told('half-done', [17], history, { wire })!;
  expect(story!.join(' ')).toContain('or its background work ran: kill of api-2');
  expect(story!.join(' ')).toContain('api-2 wrote its row in t last');
  expect(story!.join(' ')).not.toContain('kill of api-1');
  expect(interleaving!.rows.filter(({ text }) => text.startsWith('UPDATE'))).toHaveLength(2);
});

test.each([
  ['a UUID', "id='0a1b2c3d-0000-4000-8000-000000000001'", "'0a1b2c3d-0000-4000-8000-000000000001'"],
  ['a serial number', 'id=410', '410'],
])("shows a worker's write that names the action's row by %s", (_, returned, key) => {
  const update = (ms: number, id: string): Exchange =>
    sql(2, ms, `UPDATE t SET state = 'busy' WHERE id = ${id}`, {
      from: 'worker',
      result: 'UPDATE 1',
    });
  const insert = sql(1, 1, "INSERT INTO t (title) VALUES ('a')", {
    action: 17,
    result: `INSERT 1: ${returned}`,
  });
  const wire = logOf(insert, update(50, key), update(60, '411'));
  const { interleaving } = told('half-done', [17], [deposit(17, 'api-1', [0, 10]), once], {
    wire,
  })!;
  expect(interleaving!.rows.filter(({ text }) => text.startsWith('UPDATE'))).toHaveLength(1);
});
