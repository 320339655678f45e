/** Says why a process got no namespaces of its own. */
import type { SpawnSyncReturns } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** Ubuntu has it from 23.10 on, and it is 1 by default from 24.04 on. */
const restriction = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

const cause =
  'Ubuntu forbids it by default: allow it with sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0, or use --runtime docker';

/** The last line of the failed command, with the cause where this host names one. */
export function namespaceFailure(
  { error, stderr }: Pick<SpawnSyncReturns<string>, 'error' | 'stderr'>,
  setting = restriction,
): string {
  const words = error?.message ?? stderr.trim().split('\n').at(-1) ?? '';
  return process.getuid?.() !== 0 && contentOf(setting) === '1' ? `${words}; ${cause}` : words;
}

function contentOf(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8').trim();
  } catch {
    return undefined;
  }
}
