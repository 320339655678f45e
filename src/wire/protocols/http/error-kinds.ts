/** What the errors of HTTP say about the server's health. */
import type { ErrorKinds } from '../protocol.ts';

export const httpErrorKinds: ErrorKinds = [
  [/^(409|412)\b/, 'conflict'],
  [/^(404|410)\b/, 'served'],
  [/^(5\d\d|408|429)\b/, 'refused'],
];
