import { expect, test } from 'vitest';
import { hasLeakSanitizer, withoutLeakDetection } from './leak-sanitizer.ts';

test("leak detection is turned off after the user's other options", () => {
  expect(withoutLeakDetection({})).toEqual({ LSAN_OPTIONS: 'detect_leaks=0' });
  expect(withoutLeakDetection({ LSAN_OPTIONS: 'verbosity=1' })).toEqual({
    LSAN_OPTIONS: 'verbosity=1:detect_leaks=0',
  });
});

test('an ordinary program has no LeakSanitizer', async () => {
  expect(await hasLeakSanitizer(process.pid)).toBe(false);
});
