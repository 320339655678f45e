/** The protocol of Redis and Valkey. */
import type { Protocol } from '../protocol.ts';
import { classifyCommand, classifyName, resemblesCommand } from './classify.ts';
import { readEntries } from './contents.ts';
import { redisErrorKinds } from './error-kinds.ts';
import { redisErrors } from './errors.ts';
import { leaseCommandOf } from './leases.ts';
import { RedisReader } from './reader.ts';
import { redactCommand } from './redaction.ts';

export const redis: Protocol = {
  name: 'redis',
  family: 'key-value',
  urlSchemes: ['redis', 'valkey'],
  // The client starts with an array, or with an inline PING.
  detect: (opening, isClient) =>
    isClient && /^(?:\*\d+\r|PING\r\n)/i.test(opening.toString('latin1')),
  createReader: (listener) => new RedisReader(listener),
  classify: classifyCommand,
  transactionAfter: (text) => classifyName(text).transaction,
  resembles: resemblesCommand,
  isClaim: (text) => /^(B?[LRSZ]M?POP|B?LMOVE|XREAD)/.test(text),
  isBlockingPop: (text) => /^(B[LRZ]M?(POP|MOVE)|XREAD.* '?BLOCK\b)/i.test(text),
  leaseCommandOf,
  redact: redactCommand,
  errors: redisErrors,
  errorKinds: redisErrorKinds,
  readEntries,
  state: {
    defaultPort: 6379,
    dataFolderHint:
      "use redis(), or pass --save '' --appendonly no, or set --dir to the dataFolder",
    load: () => import('./state.ts'),
  },
};
