import { expect, test } from 'vitest';
import { returns } from '../../core/seams/calls.ts';
import { readResult } from './protocol.ts';

const request = { id: 7, call: 'get', line: '', returns: returns.id };
const read = (line: string) => readResult(line, request, ['n1', 'n2']);

test.each([
  '{"id":7,"type":"ok","value":3}',
  '{"id": 7, "type": "ok", "value": 9007199254740991}\r',
  '{"id":7,"type":"ok","value":"9007199254740993"}',
  '{"id":7,"type":"ok","value":0.12345678901234567}',
  '{"id":7,"type":"ok","value":3,"error":"","isOpen":null,"answeredBy":""}',
  '{"id":7,"type":"fail","error":"40001","value":null,"isOpen":true,"answeredBy":"n2"}',
  '{"id":7,"type":"info","error":""}',
])('accepts %s', (line) => {
  expect(read(line)).toEqual(JSON.parse(line));
});

test.each([
  ['connecting', /such as {"id":7,"type":"ok"}; logs belong on stderr/],
  ['{"level":"info","msg":"connected"}', /logs belong on stderr/],
  ['null', /one line of JSON/],
  ['{', /one line of JSON/],
  ['{"type":"ok","value":3}', /^"id":7/],
  ['{"id":"7","type":"ok","value":3}', /^"id":7/],
  ['{"id":6,"type":"ok","value":3}', /^"id":7/],
  ['{"id":7,"type":"ok","result":3}', /only the fields .*, not "result"/],
  ['{"id":7,"type":"error","error":"no"}', /"ok", "fail" or "info"/],
  ['{"id":7,"type":"fail"}', /an "error" that is a string/],
  ['{"id":7,"type":"ok","value":3,"error":"timeout"}', /no "error"/],
  ['{"id":7,"type":"ok"}', /a "value" that is a number or a string/],
  ['{"id":7,"type":"ok","value":3,"isOpen":1}', /true or false/],
  ['{"id":7,"type":"ok","shared":8}', /a "shared" that is true or false/],
  ['{"id":7,"type":"ok","value":3,"answeredBy":"n3"}', /names a node \(n1, n2\)/],
  ['{"id":7,"type":"ok","value":9007199254740993}', /9007199254740993 would be rounded/],
])('says what it expected in place of %s', (line, expected) => {
  expect(read(line)).toMatch(expected);
});

test('expects no result without a request', () => {
  expect(readResult('{"id":7,"type":"ok"}', undefined, [])).toMatch(/^nothing/);
});
