import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { errorLine, isAddressProblem, outputSizes } from './error-line.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const nothing = { stderr: 0, stdout: 0 };

/** The line that is quoted for a node with exactly this output. */
function lineOf(stderr: string, stdout = ''): string | undefined {
  writeFileSync(join(folder, 'stderr.log'), stderr);
  writeFileSync(join(folder, 'stdout.log'), stdout);
  return errorLine(folder, nothing);
}

/** Recorded output of the server, started in a way that makes it fail. */
const recorded = (name: string): string =>
  readFileSync(new URL(`../../test/fixtures/failed-starts/${name}.txt`, import.meta.url), 'utf8');

describe('a server that cannot listen at its address is quoted with the line that says so', () => {
  test.each([
    ['node-address-in-use', 'Error: listen EADDRINUSE: address already in use 127.0.0.1:18080'],
    ['node-wrong-address', 'Error: listen EADDRNOTAVAIL: address not available 10.9.8.7:18080'],
    ['python-address-in-use', 'OSError: [Errno 98] Address already in use'],
    ['go-log-fatal', /listen tcp 127\.0\.0\.1:18080: bind: address already in use$/],
    ['go-panic', 'panic: listen tcp 127.0.0.1:18080: bind: address already in use'],
    ['java-exception', /^Exception in .* java\.net\.BindException: Address already in use$/],
    ['java-cause', 'Caused by: java.net.BindException: Address already in use'],
    ['rust-panic', /^called .* kind: AddrInUse, message: "Address already in use" \}$/],
    ['rust-panic-with-backtrace', /^called .* message: "Address already in use" \}$/],
    ['c-perror', 'bind: Address already in use'],
    ['postgres-address-in-use', /could not bind IPv4 address "127\.0\.0\.1": Address already/],
    ['redis-address-in-use', /Could not create server TCP listening socket 127\.0\.0\.1:18080/],
    ['etcd-address-in-use', /listen tcp 127\.0\.0\.1:18080: bind: address already in use$/],
  ])('%s', (name, expected) => {
    const line = lineOf(recorded(name))!;
    expect(line).toMatch(expected);
    expect(isAddressProblem(line)).toBe(true);
    expect(lineOf('', recorded(name))).toBe(line);
  });
});

describe('a server that fails for another reason is quoted with that reason', () => {
  test.each([
    ['node-missing-module', /^Error \[ERR_MODULE_NOT_FOUND\]: Cannot find module '\/srv\/app/],
    ['python-missing-module', "ModuleNotFoundError: No module named 'flask_app'"],
    ['java-missing-class', 'Caused by: java.lang.ClassNotFoundException: Nope'],
    ['postgres-wrong-setting', /FATAL: {2}unrecognized configuration parameter "nonsense"$/],
    ['postgres-no-folder', /^postgres: could not access directory "\/srv\/pg\/nope": No such/],
    ['postgres-as-root', '"root" execution of the PostgreSQL server is not permitted.'],
    ['redis-wrong-setting', 'Bad directive or wrong number of arguments'],
    ['mariadb-wrong-setting', /\[ERROR\] mariadbd: unknown variable 'nonsense=3'$/],
    ['galera-wrong-setting', /WSREP: failed to open .* 'evs\.keepalive_period' .* out of range/],
    ['shell-no-program', 'sh: 1: no-such-server: not found'],
  ])('%s', (name, expected) => {
    const line = lineOf(recorded(name))!;
    expect(line).toMatch(expected);
    expect(isAddressProblem(line)).toBe(false);
  });

  test('PostgreSQL without IPv6, which it can do without', () => {
    const log = 'LOG:  could not bind IPv6 address "::1": Cannot assign requested address\n';
    expect(lineOf(`${log}FATAL:  role "kv" does not exist\n`)).toBe(
      'FATAL:  role "kv" does not exist',
    );
  });
});

describe('a message of several lines is quoted whole', () => {
  test.each([
    [
      'redis-wrong-setting',
      `*** FATAL CONFIG FILE ERROR (Redis 7.0.15) *** Reading the configuration file, at line 2 >>> 'nonsense "3"' Bad directive or wrong number of arguments`,
    ],
    [
      'postgres-no-folder',
      'postgres: could not access directory "/srv/pg/nope": No such file or directory Run initdb or pg_basebackup to initialize a PostgreSQL data directory.',
    ],
    [
      'postgres-address-in-use',
      /Address already in use .* HINT: .* wait a few seconds and retry\.$/,
    ],
  ])('%s', (name, expected) => {
    if (typeof expected === 'string') expect(lineOf(recorded(name))).toBe(expected);
    else expect(lineOf(recorded(name))).toMatch(expected);
  });

  test('with the line above an indented list, and without the next message', () => {
    const settings = 'config is invalid:\n  port must be a number\n  name not found\n';
    const whole = 'config is invalid: port must be a number name not found';
    expect(lineOf(`starting\n${settings}`)).toBe(whole);
    for (const next of ['2026-12-17 08:05:00 bye', 'INFO bye', 'Usage: kv --port N', '\nbye'])
      expect(lineOf(`starting\n${settings}${next}\n`)).toBe(whole);
  });
});

describe('a server whose error matches no known pattern', () => {
  test('is quoted with its last line, of stderr if there is one', () => {
    expect(lineOf('starting\r\nno disk today\r\n\n  \n', 'ready')).toBe('no disk today');
    expect(lineOf(' \n', 'listening\nno disk today')).toBe('no disk today');
    expect(lineOf('запуск\nнет диска\n}\n')).toBe('нет диска');
  });

  test('is quoted without colours, and shortened', () => {
    expect(lineOf('\u001b[31mpanic: no disk\u001b[0m\n\nbye')).toBe('panic: no disk');
    expect(lineOf('a'.repeat(4000))).toBe('a'.repeat(4000));
    expect(lineOf('a'.repeat(4001))).toBe(`${'a'.repeat(3999)}…`);
  });

  test('is found after any amount of earlier output', () => {
    expect(lineOf(`${'é'.repeat(100_000)}\nno disk today\n`)).toBe('no disk today');
  });

  test('is not quoted if it logged nothing, or there is no file', () => {
    expect(lineOf('', '\n')).toBeUndefined();
    expect(errorLine(join(folder, 'nowhere'), nothing)).toBeUndefined();
  });

  test('is not quoted with the output of an earlier start', () => {
    lineOf('Error: n2 is gone\n', 'ready\n');
    const since = outputSizes(folder);
    expect(errorLine(folder, since)).toBeUndefined();
    writeFileSync(join(folder, 'stderr.log'), 'no disk today\n', { flag: 'a' });
    expect(errorLine(folder, since)).toBe('no disk today');
  });
});
