import { expect, test } from 'vitest';
import { classify } from '../core/model/error-registry.ts';
import { classifyKafkaError } from './kafka/session.ts';
import { classifyRedisError } from './redis/calls.ts';
import { classifyMysqlError } from './sql/mysql.ts';
import { classifyPostgresError } from './sql/postgres.ts';

const errorWith = (fields: object): Error => Object.assign(new Error('no'), fields);

test.each([
  ["READONLY You can't write against a read only replica.", 'fail'],
  ['MOVED 3999 172.18.0.3:6379', 'fail'],
  ['OOM command not allowed', 'fail'],
  ['ERR Error running script: READONLY', 'info'],
])('Redis: %s is %s', (message, type) => {
  expect(classify(classifyRedisError(new Error(message))).type).toBe(type);
});

test.each([
  ['NOT_ENOUGH_REPLICAS', 'fail'],
  ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'info'],
  ['NOT_LEADER_OR_FOLLOWER', 'info'],
  ['REQUEST_TIMED_OUT', 'info'],
])('Kafka: %s is %s', (apiId, type) => {
  expect(classify(classifyKafkaError(errorWith({ errors: [{ apiId }] }))).type).toBe(type);
});

test.each([
  ['25006', 'fail'],
  ['40001', 'fail'],
  ['40003', 'info'],
  ['57P01', 'info'],
])('PostgreSQL: %s is %s', (code, type) => {
  expect(classify(classifyPostgresError(errorWith({ severity: 'ERROR', code }))).type).toBe(type);
});

test.each([
  [1047, 'fail'],
  [1290, 'fail'],
  [1180, 'info'],
  [1213, 'info'],
])('MySQL: %i is %s', (errno, type) => {
  expect(classify(classifyMysqlError(errorWith({ errno, sqlState: 'HY000' }))).type).toBe(type);
});

test('a broken connection is never definite', () => {
  const reset = errorWith({ code: 'ECONNRESET', errno: -104 });
  for (const convert of [classifyKafkaError, classifyPostgresError, classifyMysqlError])
    expect(classify(convert(reset))).toEqual({ type: 'info', error: 'connection-lost' });
});
