/**
 * Classifies errors by whether they show that the system works.
 *
 * A refusal is an error that the system or its client chose, such as `held by another client`, so
 * it is a response of a working system. A code from dsp's error registry, such as `no-leader`,
 * means that the system could not serve the request. So does a connection's system error, which
 * many clients pass on unchanged.
 *
 * An exception that dsp cannot classify is no sign of life. One from `connect` is a `fail`, since
 * nothing was sent, but "Connection is closed." says just that the node is dead.
 */
import { refusedHalfway } from '../../src/core/model/action-marks.ts';
import { isRegisteredError, parseQuotingError } from '../../src/core/model/error-registry.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { workloadRefusals } from '../../src/core/model/workload-refusals.ts';

interface Outcome {
  readonly type: Entry['type'];
  readonly error?: string | undefined;
}

/**
 * Whether the system rejected the operation. An action whose later request was rejected after an
 * earlier one was accepted has an unknown outcome (`info`), but is a refusal too.
 */
export const isRefusal = ({ type, error }: Outcome): boolean =>
  type === 'fail'
    ? !isRegisteredError(error) && !connectionError.test(error ?? '') && !isPlainException(error)
    : type === 'info' && error?.endsWith(refusedHalfway) === true;

/** One that says that its node does not lead has come from that node. */
const isPlainException = (error = ''): boolean =>
  parseQuotingError(error)?.code === 'unexpected' && !error.endsWith(fromFollower);

/** Whether the system responded, with a success or a refusal. */
export const isResponse = (outcome: Outcome): boolean =>
  outcome.type === 'ok' || isRefusal(outcome);

/** The events were already discarded, which depends on how many the system is set to keep. */
export const isCompactedWatch = ({ error }: Outcome): boolean => error === 'revision-compacted';

/** Whether the request counts as served when a load is measured. */
export const isServedRequest = (outcome: Outcome): boolean =>
  isResponse(outcome) || isCompactedWatch(outcome);

/**
 * A result that one of dsp's workloads records as `fail` although the system works, such as a
 * compare-and-set that found another value.
 */
export const isWorkloadRefusal = ({ type, error = '' }: Outcome): boolean =>
  type === 'fail' && refusalCodes.has(error);

const refusalCodes: ReadonlySet<string> = new Set(Object.values(workloadRefusals));

/** An exception of the client that dsp could not classify, other than a broken connection. */
export const isUnclassifiedError = ({ error = '' }: Outcome): boolean =>
  parseQuotingError(error) !== undefined && !connectionError.test(error);

/** Ends an unclassified error whose message says that the node does not lead. */
export const fromFollower = ' (at a follower)';

/** The node did not lead, and did not pass the request on. Another node may serve it. */
export const isMisdirected = ({ error }: Outcome): boolean =>
  error === 'not-leader' ||
  error === 'no-leader' ||
  error === 'leader-unreachable' ||
  error?.endsWith(fromFollower) === true;

export const isTimeout = ({ error }: Outcome): boolean => error === 'timeout';

/** The client, a gateway or the network gave up on the request, which may still be queued. */
export const isAbandoned = ({ error = '' }: Outcome): boolean =>
  /^(?:timeout|connection-lost|HTTP 504)\b/.test(error);

/** The request or its response did not arrive. */
export const isUnreached = ({ error = '' }: Outcome): boolean =>
  /^(?:timeout|not-connected|connection-lost)\b/.test(error) || connectionError.test(error);

/** Errors of errno(3) and getaddrinfo(3): `ECONNREFUSED`, `connect ETIMEDOUT 127.0.0.1:80`. */
const connectionError =
  /\b(?:ECONN(?:REFUSED|RESET|ABORTED)|ETIMEDOUT|EPIPE|ENOTCONN|E(?:HOST|NET)(?:UNREACH|DOWN)|ENOTFOUND|EAI_AGAIN)\b/;
