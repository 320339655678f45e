/** What the errors of Redis say about the server's health. */
import type { ErrorKinds } from '../protocol.ts';

export const redisErrorKinds: ErrorKinds = [
  [/^(BUSYGROUP|BUSYKEY)\b/, 'conflict'],
  [/^(WRONGTYPE|NOGROUP|NOSCRIPT)\b/, 'served'],
  [/^(BUSY|CLUSTERDOWN|LOADING|MASTERDOWN|MISCONF|NOREPLICAS|OOM|READONLY|TRYAGAIN)\b/, 'refused'],
];
