import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import AdmZip from 'adm-zip';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { judged } from '../../../checkers/isolation/check.fixture.ts';
import { DspError } from '../../core/errors.ts';
import { parseHistory, readHistoryFile } from './read-history.ts';
import { parseRenames } from './rename.ts';

type Files = Record<string, string | Buffer>;

const root = mkdtempSync(join(tmpdir(), 'dsp-other-tools-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function read(files: Files, path = '.') {
  const folder = mkdtempSync(join(root, 'case-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return readHistoryFile(join(folder, path));
}

function zip(files: Files): Buffer {
  const archive = new AdmZip();
  for (const [name, content] of Object.entries(files)) archive.addFile(name, Buffer.from(content));
  return archive.toBuffer();
}

/** Also expects the same entries with a BOM, CRLF and tabs. */
async function verdict(text: string, checker: string, options = {}): Promise<string> {
  const history = parseHistory(text, 'file', 'auto', { strict: true });
  const saved = `\uFEFF${text.replaceAll('\n', '\r\n').replaceAll(' ', '\t')}`;
  expect(parseHistory(saved, 'file').entries).toEqual(history.entries);
  return (await judged(checker, history, options)).verdict.verdict;
}

const edn = '{:type :invoke, :f :broadcast, :value 1}\n{:type :ok, :f :broadcast, :value 1}\n';
const ok = (mops: string) => `{:process 0, :type :ok, :f :any, :value [${mops}]}\n`;
const record = (Call: number, Return: number, Input: object, Output: object = {}) =>
  `${JSON.stringify({ ClientId: 0, Input, Call, Output, Return }, null, 1)}\n`;
const put = { Op: 'Put', Key: 'x', Value: '1' };
const get = { Op: 'Get', Key: 'x' };

describe('folders and archives', () => {
  test.each<[string, Files, string]>([
    ['a test of Jepsen', { 'history.edn': edn, 'jepsen.log': '', 'test.jepsen': '' }, '.'],
    ['a store', { 'latest/history.edn.gz': gzipSync(edn) }, '.'],
    ['gzip', { file: gzipSync(edn) }, 'file'],
    ['a zipped test', { file: zip({ 'a/history.edn': edn, 'a/n1/db.log': '' }) }, 'file'],
    ['a zipped file', { file: zip({ mine: edn, '__MACOSX/._mine': '' }) }, 'file'],
  ])('%s gives the entries of the plain file', (_, files, path) => {
    expect(read(files, path).entries).toEqual(parseHistory(edn, 'file').entries);
  });

  test.each([
    ['binary format', 'JEPSEN\0\0\0\x01'],
    ['binary format', zip({ 'test.jepsen': '' })],
    ['cannot be unpacked', gzipSync(edn).subarray(0, -5)],
    ['cannot be unpacked', zip({ a: edn }).fill(7, 40, 41)],
    ['of 2 tests', zip({ 'a/history.edn': edn, 'b/history.edn': edn })],
  ])('are refused with "%s"', (message, file) => {
    expect(() => read({ file }, 'file')).toThrowError(message);
  });
});

test('functions are renamed, and a name that does not occur is mentioned', () => {
  const rename = parseRenames([':broadcast=add,typo=read']);
  const { entries, problems } = parseHistory(edn, 'file', 'auto', { rename });
  expect(entries.map(({ f }) => f)).toEqual(['add', 'add']);
  expect(problems.first).toEqual(['--rename: the history has no function typo']);
  expect(() => parseRenames(['add'])).toThrowError('is not FROM=TO');
});

describe('transactions without times', () => {
  const stale = ok('[:append :x 1]') + ok('[:r :x []]');
  const cycle = ok('[:append :x 1] [:r :y [1]]') + ok('[:append :y 1] [:r :x [1]]');
  const skew = ok('[:append :x 1] [:append :y 1]') + ok('[:r :x [1]] [:r :y []]');
  const excerpt = `Let:\n  T1 = ${ok('[:r :x [7]] [:append :y 1]')}  T2 = ${ok('[:r :y []] [:r :x [7]] [:append :x 8]')}Then:`;

  test.each([
    ['serializable', 'valid', stale],
    ['strong-session-PL-2', 'unknown', stale],
    ['strict-serializable', 'unknown', stale],
    ['strict-serializable', 'invalid', cycle],
    [':conflict-serializable', 'invalid', cycle],
    ['ROLA', 'valid', stale],
    ['prefix', 'invalid', cycle],
    ['monotonic-view', 'unknown', skew],
    ['read-committed', 'valid', `${excerpt}\n${excerpt}`],
    ['serializable', 'invalid', excerpt],
  ])('of Elle, as %s, are %s', async (consistency, expected, text) => {
    expect(await verdict(text, 'list-append', { consistency })).toBe(expected);
  });

  test('of Elle cannot be proved causal', async () => {
    expect(await verdict(ok('[:w :x 1]') + ok('[:r :x nil]'), 'weak-isolation')).toBe('unknown');
  });

  test('are lost operations in a file with invocations', () => {
    expect(parseHistory(stale + edn, 'file').problems.misleading).toBe(2);
  });

  test.each([
    ['A title\nw 1 1\n===\nr 1 0', 'valid', 'unknown'],
    ['w 1 1\n---\nr 1 0', 'invalid', 'invalid'],
    ['w(1,1,0,0)\nr(1,0,1,1)', 'valid', 'unknown'],
    ['w(1,1,0,0)\nr(1,0,0,1)', 'invalid', 'invalid'],
    ['w(1,0,0,0)\nw(2,0,0,0)\nw(1,1,1,1)\nr(2,0,1,1)\nw(2,1,2,2)\nr(1,0,2,2)', 'valid', 'invalid'],
    ['w(1,1,0,-1)\nr(1,1,1,1)', 'invalid', 'invalid'],
  ])('%j keeps its sessions and has no real time', async (text, causal, strict) => {
    expect(await verdict(text, 'weak-isolation')).toBe(causal);
    expect(await verdict(text, 'rw-register')).toBe(strict);
  });
});

describe('call and return in one record', () => {
  const stale = record(11, 20, get) + record(10, 10, put);

  test.each([
    ['a stale read', 'invalid', stale],
    ['one of a nanosecond', 'invalid', stale.replaceAll(/: (\d\d)/g, ': 17000000000000000$1')],
    ['a read called as the write returns', 'valid', record(0, 10, put) + record(10, 20, get)],
    ['a read after a timeout', 'valid', record(0, 1, put, { Err: 'late' }) + record(2, 3, get)],
    ['a read of a pending write', 'valid', record(0, -1, put) + record(2, 3, get, { Value: '1' })],
  ])('%s is %s', async (_, expected, text) => {
    expect(await verdict(text, 'linearizable', { model: 'kv' })).toBe(expected);
  });

  test.each([
    ['needs a name', record(0, 1, { Op: 1 })],
    ['unknown field', record(0, 1, { ...put, Lease: 3 })],
    ['before Call', record(2, 1, put)],
    ['cut off', `[${stale}`],
  ])('is refused with "%s"', (message, text) => {
    expect(() => parseHistory(text, 'file')).toThrowError(message);
  });

  test.each([
    [4, 2, 1, 'valid'],
    [4, 1, 0, 'invalid'],
    [8, 3, 0, 'valid'],
    [8, 3, 1, 'invalid'],
    [8, 2, 0, 'invalid'],
  ])('etcd at time %i, revision %i, with %i keys is %s', async (time, Revision, Count, due) => {
    const row = { Key: 'k', Value: { Value: '1', Hash: 0 } };
    const lease = { LeaseID: 2 ** 60 };
    const Txn = {
      Conditions: [{ Key: 'k', ExpectedRevision: 0 }],
      OperationsOnSuccess: [{ Type: 'put-operation', Put: { ...row, ...lease } }],
    };
    const KVs = [{ ...row, ModRevision: 2, Version: 1 }].slice(0, Count);
    const files = {
      'client-1/operations.json':
        record(0, 1, { Type: 'leaseGrant', LeaseGrant: lease }) +
        record(2, 3, { Type: 'txn', Txn }, { Txn: { Results: [{}] }, Revision: 2, Error: '' }) +
        record(6, 7, { Type: 'leaseRevoke', LeaseRevoke: lease }, { Revision: 3 }),
      'client-2/operations.json': record(
        time,
        time + 1,
        { Type: 'range', Range: { Start: 'a', End: 'z' } },
        { Range: { KVs, Count }, Revision },
      ),
    };
    expect((await judged('linearizable', read(files), { model: 'etcd' })).verdict.verdict).toBe(
      due,
    );
    expect(() => read(files, 'client-2/operations.json')).toThrowError('only one client');
  });
});

test('damaged text is read or refused, and never crashes a reader', async () => {
  const texts = fc.constantFrom(
    record(0, 1, put),
    `T1 = ${ok('[:r 1 [2]]')}`,
    'w 1 1\n=\nr(1,1,0,0)',
  );
  await fc.assert(
    fc.property(
      texts,
      fc.nat(120),
      fc.nat(5),
      fc.string({ maxLength: 3 }),
      (text, at, cut, junk) => {
        try {
          const from = at % text.length;
          return !parseHistory(text.slice(0, from) + junk + text.slice(from + cut), 'file').torn;
        } catch (thrown) {
          return thrown instanceof DspError;
        }
      },
    ),
    { numRuns: 500, seed: 1 },
  );
});
