import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { hasProgram } from './support/needs.ts';

let printed: string;
beforeEach(() => {
  printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => ((printed += String(text)), true));
  vi.stubEnv('DSP_TEST_WITHOUT', '');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test('a missing program skips its tests, and says so', () => {
  vi.stubEnv('DSP_TEST_NEEDS', '');
  expect(hasProgram('redis', 'no-such-program')).toBe(false);
  expect(printed).toBe('SKIPPED: tests that need redis: no-such-program is not on PATH\n');
});

test('where needs are required it fails them, unless that need is excused', () => {
  vi.stubEnv('DSP_TEST_NEEDS', 'required');
  expect(hasProgram('redis', process.execPath)).toBe(true);
  expect(() => hasProgram('redis', 'no-such-program')).toThrow('the tests need redis');
  vi.stubEnv('DSP_TEST_WITHOUT', 'docker,redis');
  expect(hasProgram('redis', 'no-such-program')).toBe(false);
});
