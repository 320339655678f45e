import { expect, test } from 'vitest';
import { nodeIds } from '../../core/model/ids.ts';
import { launcherFailure } from './launcher-failure.ts';

const n1 = nodeIds(1)[0]!;

test.each([
  'unshare: unshare failed: No space left on device\n',
  'nsenter: cannot open /proc/17/ns/net: No such file or directory\n',
  'setpriv: setresuid failed: Operation not permitted\n',
  'mount: /etc/hosts: permission denied.\n       dmesg(1) may have more information\n',
  '/run/nodes/n1/hosts: 1: Cannot fork\n',
  'nsenter: failed to execute unshare: Cannot allocate memory\n',
])('is an error of the environment: %s', (stderr) => {
  expect(launcherFailure(n1, [stderr, ''])).toMatchObject({ code: 'environment' });
});

test.each([
  ['', ''],
  ['cannot open the log\n', ''],
  ['unshare: failed to execute ./server: No such file or directory\n', ''],
  ['ready\nunshare: sigprocmask unblock failed: Invalid argument\n', ''],
  ['mount: /data: permission denied.\n', 'ready\n'],
])('is an exit of the node: %j %j', (stderr, stdout) => {
  expect(launcherFailure(n1, [stderr, stdout])).toBeUndefined();
});
