import { expect, test } from 'vitest';
import { accessOf, assignmentsOf, sqlTokensOf, sqlWordsOf } from './access.ts';
import type { ProtocolName } from '../core/model/exchange.ts';
import { isAddition, isBlind, isComputed, testsAnyOf } from '../sql/assignments.ts';

/** `<` marks what is read, `>` what is written and `=` what is assigned. */
function summary(protocol: ProtocolName | undefined, text: string): string {
  const { kind, transaction, locks, reads, writes, assigns = [] } = accessOf(protocol, text);
  const names = [reads, writes, assigns].flatMap((all, i) => all.map((name) => '<>='[i] + name));
  return [kind, transaction, locks && 'locks', ...names].filter(Boolean).join(' ');
}

test.each([
  [
    'SELECT a FROM "public"."Order" o, B JOIN c USING (id), d ORDER BY a, z',
    'read <Order <b <c <d',
  ],
  ['select extract(day from at), a is distinct from b, replace(a, b, c) from t', 'read <t'],
  ['(SELECT 1 FROM (a JOIN b ON x)) UNION SELECT 1 FROM (SELECT x, y FROM c) s', 'read <a <b <c'],
  ['SELECT 1 FROM jobs FOR NO KEY UPDATE OF jobs SKIP LOCKED', 'read locks <jobs'],
  ['SELECT pg_advisory_xact_lock(hashtext($1))', 'read locks'],
  ['LOCK TABLE t IN EXCLUSIVE MODE', 'other locks <t'],
  [String.raw`SELECT '\', E'\'; DELETE FROM a', $x$; DELETE FROM b$x$ FROM t`, 'read <t'],
  ["/* a /* it's */ ; DELETE FROM a */ -- ; COMMIT\nSELECT t.update FROM t", 'read <t'],
  ["/*a:b*/ UPDATE t SET n = 1 /*route='/x/*'*/;", 'write >t =n'],
  ['WITH a AS (SELECT 1 FROM t), b (x) AS (SELECT 2) SELECT 1 FROM a, b', 'read <t'],
  ['WITH gone AS (DELETE FROM a RETURNING x, y) SELECT 1 FROM gone', 'write >a'],
  [
    'WITH s AS (SELECT 1) UPDATE t SET (a, b) = (1, 2), c = f(d, e) FROM s, u',
    'write <u >t =a =b =c',
  ],
  ['UPDATE t SET a = CASE WHEN x THEN 1 END, b = 2 WHERE c = 3', 'write >t =a =b'],
  [
    'INSERT INTO t (a) SELECT a FROM u ON CONFLICT (a) DO UPDATE SET n = 1, m = 2',
    'write <u >t =n =m',
  ],
  ['MERGE INTO t USING u ON x WHEN MATCHED THEN UPDATE SET n = 1', 'write <u >t =n'],
  ['DELETE FROM t USING u WHERE id IN (SELECT id FROM v)', 'write <u <v >t'],
  ['TRUNCATE TABLE a, b', 'write >a >b'],
  ['COPY t (a) FROM STDIN', 'write >t'],
  ['COPY t TO STDOUT', 'read <t'],
  ['CALL pay(1)', 'write'],
  ['SELECT * FROM bank.transfer($1, $2)', 'write'],
  ['SELECT now(), pg_catalog.version()', 'read'],
  ['SELECT current_balance($1)', 'write'],
  ['SELECT $1::int, coalesce((next_seat($1)).n, 0)', 'write'],
  ['WITH s AS (SELECT "public"."pay"($1) n) SELECT json_agg(n) FROM s', 'write'],
  ['SELECT lock.owner FROM lock', 'read <lock'],
  ['WITH t AS (SELECT * FROM t) SELECT * FROM t', 'read <t'],
  ['WITH RECURSIVE t (n) AS (SELECT 1 UNION SELECT n FROM t) SELECT * FROM t', 'read'],
  ['EXPLAIN DELETE FROM t', 'session'],
  ['EXPLAIN ANALYZE DELETE FROM t', 'write >t'],
  ['begin isolation level serializable', 'begin open'],
  ['BEGIN; UPDATE t SET n = 1; COMMIT;', 'write closed >t =n'],
  ['END', 'commit closed'],
  ['COMMIT AND CHAIN', 'commit open'],
  ['ROLLBACK', 'rollback closed'],
  ['ROLLBACK TO SAVEPOINT "s1"', 'other'],
  ['RELEASE SAVEPOINT s1', 'session'],
  ['SET statement_timeout = 5', 'session'],
  ['-- ping', 'session'],
])('PostgreSQL: %s is "%s"', (text, expected) => {
  expect(summary('postgresql', text)).toBe(expected);
});

test.each([
  ['SELECT "a\\"; DELETE FROM x" FROM `db`.`a``b` # ; DELETE FROM y', 'read <a`b'],
  ['SELECT n INTO @n FROM t LOCK IN SHARE MODE', 'read locks <t'],
  ['INSERT IGNORE t VALUES (?) ON DUPLICATE KEY UPDATE a = VALUES(a), b = 1', 'write >t =a =b'],
  ['REPLACE INTO t SET a = 1', 'write >t'],
  ['UPDATE a JOIN b ON x SET a.n = n--1, m = 2', 'write <b >a =n =m'],
  ['UPDATE a JOIN b y ON x SET y.n = 1', 'write >a >b =n'],
  ['delete o1_0 from orders o1_0 where o1_0.id=?', 'write <orders >orders'],
  ['SET STATEMENT max_statement_time=5 FOR UPDATE t SET n = 1', 'write >t =n'],
  ['SET @n := (SELECT n FROM t)', 'read <t'],
  ['SET @ok = transfer(1, 2)', 'write'],
  ["SET @@sql_mode = CONCAT(@@sql_mode, 'a')", 'session'],
  ['SET autocommit=0', 'begin open'],
  ['SET @@session.autocommit = 1', 'session closed'],
])('MySQL: %s is "%s"', (text, expected) => {
  expect(summary('mysql', text)).toBe(expected);
});

test.each([
  ["SETEX 'it''s a key' 5 x", "write >it's a key"],
  ['MSET a (3 bytes) b 2 …', 'write >a >b'],
  ['MGET a 700', 'read <a <700'],
  ['SUNIONSTORE a b c', 'write <b <c >a'],
  ["EVAL 'return 1' 2 a b c", 'write >a >b'],
  ['EVALSHA_RO f00 9999999999 a', 'read <a'],
  ['JSON.SET a $ 1', 'write >a'],
  ['JSON.GET a', 'read <a'],
  ['WATCH a', 'begin open <a'],
  ['EXEC', 'commit closed'],
  ['SELECT 1', 'session'],
  ['CONSTRUCTOR', 'other'],
])('Redis: %s is "%s"', (text, expected) => {
  expect(summary('redis', text)).toBe(expected);
});

test.each([
  ['GET /a?b=1', 'read </a'],
  ['DELETE http://ann:x@host/a', 'write >/a'],
  ['GET a', 'read <a'],
  ['SET a 1', 'write >a'],
  ['SET a TO 1', 'session'],
  ['DELETE FROM `a`', 'write >a'],
])('without a protocol, %s is "%s"', (text, expected) => {
  expect(summary(undefined, text)).toBe(expected);
});

test.each([
  ['SELECT reserve(id) FROM seats', true],
  ['CALL pay(1)', true],
  ['SELECT count(*), n::numeric(9) FROM t, unnest($1) u(n) WHERE a IN (1) AND (b)', undefined],
  ['INSERT INTO "s"."t" (a) VALUES (now()) ON CONFLICT (a) DO NOTHING', undefined],
])('%s may touch any table: %s', (text, isOpaque) => {
  expect(accessOf('postgresql', text).isOpaque).toBe(isOpaque);
});

test.each([
  ['/* app:shop */ insert into t values (1) on\n conflict do nothing', true],
  ['-- name: Add\nINSERT INTO t VALUES (1) ON CONFLICT DO NOTHING;', true],
  [`SELECT 'INSERT', "on conflict" FROM t -- ON CONFLICT`, false],
])('finds the keywords of an upsert in %j: %s', (text, isFound) => {
  const words = sqlWordsOf({ protocol: 'postgresql', text });
  expect([words.startsWith('INSERT'), words.has('ON CONFLICT')]).toEqual([isFound, isFound]);
  expect(words.statements).toHaveLength(1);
});

test('finds no SQL keyword in a request of another protocol', () => {
  expect(sqlWordsOf({ protocol: 'http', text: 'DELETE /a' }).has('DELETE')).toBe(false);
});

test.each([
  ['n = $1, m = n', 'blind'],
  [`n = 'n + 1' /* n */`, 'blind'],
  ['"n" = t."n" - 1', 'addition computed'],
  ['n = 1 + n', 'addition computed'],
  ['n = n * 2', 'computed'],
  ['n[1] = 2', 'computed'],
  ['n = (SELECT count(*) FROM u)', 'blind computed'],
  ['n = EXCLUDED.n, m = 1', ''],
  ['n = old.next FROM (SELECT n * 2 AS next FROM t) old', ''],
  ['n = 2 WHERE n = 1', 'blind tested'],
  [`n = 2 WHERE kind = 'n' RETURNING n`, 'blind'],
])('reads SET %s as "%s"', (clause, expected) => {
  const request = { protocol: 'postgresql', text: `UPDATE t SET ${clause}` };
  const first = assignmentsOf(request)[0]!;
  const traits = [
    isBlind(first) && 'blind',
    isAddition(first) && 'addition',
    isComputed(first) && 'computed',
    testsAnyOf(sqlTokensOf(request), ['n']) && 'tested',
  ];
  expect(traits.filter(Boolean).join(' ')).toBe(expected);
});
