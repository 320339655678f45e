/**
 * The error registry: which failures of a client's call *definitely did not happen*, decided in one
 * place for all systems.
 *
 * "Definite" promises that the operation has had no effect and never will. An error is definite
 * only where nothing was sent, or where the only node that received the request says that it did
 * not begin it. Three errors that look definite and are not:
 *   - a follower forwarded the request and lost the leader: the leader may have appended it before
 *     it was lost;
 *   - a leader was deposed after appending: the next leader may hold the entry and commit it;
 *   - a node refused the request, but an earlier attempt of the same request went to another node.
 * A definite error becomes `fail`, any other `info`, including every error that is not registered.
 */
import { messageOf } from '../errors.ts';
import { isClientBug } from '../seams/client-bug.ts';
import { isOperationError, type Completion } from '../seams/client.ts';

interface ErrorInfo {
  /** The operation did not happen and never will. */
  readonly definite: boolean;
  /** One sentence: what happened, and why it is definite or not. */
  readonly description: string;
}

export const errorRegistry = {
  'not-connected': {
    definite: true,
    description: 'the connection or its handshake failed, so the request was never sent',
  },
  'not-sent': {
    definite: true,
    description:
      'the connection was closed or full, or the client gave up, before the request was sent',
  },
  'bad-request': {
    definite: true,
    description: 'the node could not read the request and dropped it',
  },
  'no-leader': {
    definite: true,
    description: 'the node knew no leader to forward the request to, and dropped it',
  },
  'leader-unreachable': {
    definite: true,
    description: 'the node had no open connection to the leader, so the request was not forwarded',
  },
  'not-leader': {
    definite: true,
    description: 'the only node that got the request was not the leader, and proposed nothing',
  },
  'no-quorum': {
    definite: true,
    description: 'too few replicas reported their versions, so no write was sent',
  },
  'transaction-aborted': {
    definite: true,
    description:
      'the transaction was aborted before it could be committed; none of it has happened',
  },
  'clock-uncertain': {
    definite: true,
    description:
      "the node's clock may be too skewed to give a transaction a time; none was started",
  },
  'partition-moving': {
    definite: true,
    description:
      'the partition of a key has no owner that currently accepts work; nothing was done',
  },
  'queue-full': {
    definite: true,
    description: 'the update queue was full; the request was refused before it was queued',
  },
  'too-many-rows': {
    definite: true,
    description: 'the range has more keys than fit into one response; ask for a smaller one',
  },
  'too-many-siblings': {
    definite: true,
    description:
      'the key has as many concurrent values as it may have, and this one would replace none',
  },
  'too-many-waiting': {
    definite: true,
    description: 'too many requests are outstanding; this one was refused before anything was done',
  },
  'log-full': {
    definite: true,
    description: 'the log has reached its limit; nothing was appended',
  },
  'revision-compacted': {
    definite: true,
    description:
      'the watch asked for events that are no longer kept; it has to begin with a fresh read',
  },
  'snapshot-in-future': {
    definite: true,
    description: "the snapshot's time is in the future",
  },
  'snapshot-discarded': {
    definite: true,
    description: "the versions at the snapshot's time are no longer kept",
  },
  'read-unanswered': {
    definite: true,
    description: 'a read got no response; it would have changed nothing in any case',
  },
  'connection-lost': {
    definite: false,
    description: 'the connection ended after the request was sent; the node may have acted on it',
  },
  timeout: {
    definite: false,
    description: 'the request was started and got no response in time; it may yet take effect',
  },
  'leader-changed': {
    definite: false,
    description:
      'the leader changed while the request was in flight; the old leader may have replicated it',
  },
  'node-failed': {
    definite: false,
    description: 'the node reported a failure, which does not rule out an effect',
  },
  aborted: {
    definite: false,
    description: 'the client stopped waiting after the request was sent',
  },
  'reply-forgotten': {
    definite: false,
    description: 'the request was seen before, and the reply that it got then is no longer kept',
  },
  'bad-answer': {
    definite: false,
    description: 'invalid response from the node; the request may have taken effect',
  },
} as const satisfies Record<string, ErrorInfo>;

/** The code of a `SessionError`. It decides whether the operation may have taken effect. */
export type SessionErrorCode = keyof typeof errorRegistry;

/** Whether the code is in the registry. A code from a node may be any string. */
export const isSessionErrorCode = (code: unknown): code is SessionErrorCode =>
  typeof code === 'string' && Object.hasOwn(errorRegistry, code);

/**
 * Whether the error is a registered code, with or without the system's message for a failed read.
 */
export const isRegisteredError = (error: string | undefined): boolean =>
  isSessionErrorCode(error) || parseQuotingError(error)?.code === failedReadCode;

const failedReadCode = 'read-unanswered';
const quotingCodes = ['unexpected', failedReadCode] as const;

/** A stored error that quotes a client's exception, or the system's message for a failed read. */
export interface QuotingError {
  readonly code: (typeof quotingCodes)[number];
  readonly message: string;
}

export const printQuotingError = ({ code, message }: QuotingError): string => `${code}: ${message}`;

export function parseQuotingError(error = ''): QuotingError | undefined {
  const code = quotingCodes.find((each) => error.startsWith(`${each}: `));
  return code && { code, message: error.slice(`${code}: `.length) };
}

export const isDefinite = (code: SessionErrorCode): boolean => errorRegistry[code].definite;

/** Thrown by a session's call: a registered code and the details observed. */
export class SessionError extends Error {
  override readonly name = 'SessionError';
  readonly code: SessionErrorCode;

  constructor(code: SessionErrorCode, message: string = errorRegistry[code].description) {
    // Thousands are thrown during a partition, and only the code and the message are read.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = stackTraceLimit;
    this.code = code;
  }
}

/**
 * A read changes nothing, so a failed read definitely had no effect. The system's own message is
 * kept.
 */
export function asRead(thrown: unknown): unknown {
  if (isDefiniteError(thrown) || isClientBug(thrown)) return thrown;
  const message = messageOf(thrown);
  const code = codeOf(thrown);
  const isStandard = code !== undefined && message === errorRegistry[code].description;
  return new SessionError(failedReadCode, isStandard ? undefined : message);
}

/** The completion of a call that threw. */
export function classify(thrown: unknown): Completion {
  if (isOperationError(thrown)) return { type: thrown.type, error: thrown.message };
  const code = codeOf(thrown);
  if (code === undefined)
    return {
      type: 'info',
      error: printQuotingError({ code: 'unexpected', message: messageOf(thrown) }),
    };
  const { message } = thrown as SessionError;
  const isQuoted =
    code === failedReadCode && !['', errorRegistry[code].description].includes(message);
  const error = isQuoted ? printQuotingError({ code: failedReadCode, message }) : code;
  return { type: isDefinite(code) ? 'fail' : 'info', error };
}

/** Whether the call that threw this definitely did not happen. */
export const isDefiniteError = (thrown: unknown): boolean => classify(thrown).type === 'fail';

/**
 * Recognised by name, not by class: a `dsp.config.ts` may import another copy of the package than
 * the one that runs.
 */
function codeOf(thrown: unknown): SessionErrorCode | undefined {
  if (!(thrown instanceof Error) || thrown.name !== 'SessionError') return undefined;
  const { code } = thrown as Partial<SessionError>;
  return isSessionErrorCode(code) ? code : undefined;
}
