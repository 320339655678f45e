/** The committed machine code is what the pinned compiler makes of its C source. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateSync, inflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { nativeCode } from './native-code.ts';

const check = (folder: string): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, ['scripts/build-clock-code.ts', '--check', folder], {
    encoding: 'utf8',
  });

function nativeCodeWithFlippedBit(): string {
  const bytes = inflateSync(Buffer.from(nativeCode, 'base64'));
  bytes[1000]! ^= 1;
  return `export const nativeCode = '${deflateSync(bytes).toString('base64')}';`;
}

const addFunction = (source: string): string => `${source}\nint added(void) { return 1; }\n`;

const committed = check(import.meta.dirname);
const hasCompiler = isAvailable('compiler', committed.status === 69 ? committed.stderr : undefined);

describe.runIf(hasCompiler)('the machine code for clocks', () => {
  test('matches its source', () => {
    expect(committed.status, committed.stderr).toBe(0);
  });

  test.each<[string, string, (text: string) => string]>([
    ['a function', 'native.c', addFunction],
    ['a function', 'tracer/vdso-clock.c', addFunction],
    ['a bit', 'native-code.ts', nativeCodeWithFlippedBit],
    ['a byte', 'tracer/vdso-clock-code.ts', (text) => text.replace(/'\w/, "'/")],
    ['an offset', 'tracer/vdso-clock-code.ts', (text) => text.replace('settings: ', '$&1')],
  ])('is refused if %s differs in %s', (_, file, change) => {
    using copy = scratchFolder();
    cpSync(import.meta.dirname, copy.path, { recursive: true });
    const path = join(copy.path, file);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
    const { status, stderr } = check(copy.path);
    expect(status).toBe(1);
    expect(stderr.match(/.* is not the machine code of .*/g)).toEqual([
      expect.stringContaining(file),
    ]);
  });
});
