import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { namespaceFailure } from './namespace-failure.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-userns-'));
const setting = join(folder, 'apparmor_restrict_unprivileged_userns');
const failed = { stderr: 'first\nmount: /etc/hosts: permission denied.\n' };

afterEach(() => vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['a user whom Ubuntu restricts is told the setting', '1\n', 1000, /denied\..*sysctl -w kernel/],
  ['one whom it does not restrict is told what failed', '0\n', 1000, /denied\.$/],
  ['and so is root, whom it never restricts', '1\n', 0, /denied\.$/],
])('%s', (_, content, user, words) => {
  writeFileSync(setting, content);
  vi.spyOn(process, 'getuid').mockReturnValue(user);
  expect(namespaceFailure(failed, setting)).toMatch(words);
});

test('other systems do not have the setting', () => {
  vi.spyOn(process, 'getuid').mockReturnValue(1000);
  expect(namespaceFailure(failed, join(folder, 'missing'))).toBe(
    'mount: /etc/hosts: permission denied.',
  );
});
