import { expect, test } from 'vitest';
import { guessProtocol } from '../protocols/registry.ts';
import { isHousekeeping, templateOf } from './templates.ts';

const request = (text: string) => ({ protocol: guessProtocol(text).name, text });

test.each([
  ["UPDATE t SET a = 'x', b = -1.5, c = NULL", "UPDATE t SET a = 'y', b = 2, c = true /* r='1' */"],
  ['SELECT a FROM t WHERE id IN ($1)', 'SELECT a FROM t WHERE id IN ($1, $2, $3)'],
  ["DELETE FROM t WHERE id IN ('a'::uuid)", "DELETE FROM t WHERE id IN ('b'::uuid, 'c'::uuid)"],
  ['INSERT INTO t VALUES (1, DEFAULT)', 'INSERT INTO t VALUES (2, DEFAULT), (3, DEFAULT)'],
  ['ROLLBACK TO SAVEPOINT "s1_x"', 'ROLLBACK TO SAVEPOINT abc'],
  ["EVAL 'return 1' 1 'lock:7' 'a'", "EVALSHA 'e0e1f9' 1 'lock:81' 'b'"],
  ["GET 'session:aXbYcZ'", "GET 'session:9f'"],
  ['POST /orders/12/pay?at=1', 'POST /orders/ab-3f/pay'],
])('%s has the template of %s', (a, b) => {
  expect(templateOf(request(a))).toBe(templateOf(request(b)));
});

test.each([
  ['SELECT a FROM "t"', 'SELECT a FROM "u"'],
  ["GET 'lock:1'", "GET 'cart:1'"],
  ['POST /orders/1/pay', 'POST /orders/1/cancel'],
])('%s differs from %s', (a, b) => {
  expect(templateOf(request(a))).not.toBe(templateOf(request(b)));
});

test.each([
  ['SELECT 1', true],
  ['select pg_catalog.version()', true],
  ['SELECT oid FROM pg_type', true],
  ["SET TIME ZONE 'UTC'", true],
  ['PING', true],
  ['SELECT pg_advisory_lock(1)', false],
  ['SELECT transfer(1, 2)', false],
  ['SELECT 1 FROM orders', false],
])('whether %s is housekeeping: %s', (text, expected) => {
  expect(isHousekeeping(request(text))).toBe(expected);
});
