/**
 * Runs the `setUp` of a new cluster's system, if it has one, and retries it while the cluster may
 * lack a leader. It cannot wait for the leader first, because some clusters need it to elect one.
 */
import { environmentError, rootCauseOf, rootErrorOf } from '../../core/errors.ts';
import { fields } from '../../core/data/fields.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import { hasExternalRoles } from '../../core/model/roles.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import { nsPerMs, sleep } from '../../core/time.ts';

type SetUpSpec = Pick<ClusterSpec, 'system' | 'options' | 'readyTimeoutMs' | 'warn'>;

const retryMs = 500;

/**
 * Resolves when the system is set up. Throws an environment error if `setUp` has a bug, keeps
 * failing for the ready timeout, or exceeds it in one attempt.
 */
export async function setUpSystem(
  { clientAddresses, clock }: Pick<Cluster, 'clientAddresses' | 'clock'>,
  spec: SetUpSpec,
  interrupted: AbortSignal,
): Promise<void> {
  const { system, options, readyTimeoutMs, warn } = spec;
  if (system.setUp === undefined || clientAddresses === undefined) return;
  const deadlineNs = clock.now() + readyTimeoutMs * nsPerMs;
  const errors: unknown[] = [];
  for (;;) {
    const timeout = new AbortController();
    const cancel = clock.after(readyTimeoutMs * nsPerMs, () => timeout.abort(new Error('timeout')));
    const signal = AbortSignal.any([interrupted, timeout.signal]);
    try {
      await Promise.race([system.setUp(clientAddresses, { options, signal }), aborted(signal)]);
      break;
    } catch (thrown) {
      interrupted.throwIfAborted();
      if (errors.length === 0 && thrown === timeout.signal.reason) throw timedOut(spec, thrown);
      errors.push(thrown);
      // A cluster that already runs has its leader, and keeps what each attempt writes.
      if (isBug(thrown) || clock.now() >= deadlineNs || hasExternalRoles(system))
        throw failed(spec, errors);
    } finally {
      cancel();
    }
    await sleep(clock, retryMs * nsPerMs, interrupted);
  }
  if (errors.length > 0)
    warn?.(
      `setUp succeeded at attempt ${errors.length + 1}; the first threw "${rootCauseOf(errors[0])}"`,
    );
}

/**
 * Only the root error counts, because `fetch` wraps a network error in a TypeError. A SyntaxError
 * is retried: it comes from parsing a response such as "no leader" as JSON.
 */
function isBug(thrown: unknown): boolean {
  const { name, code } = fields(rootErrorOf(thrown));
  return (
    name === 'TypeError' || name === 'ReferenceError' || String(code).endsWith('MODULE_NOT_FOUND')
  );
}

const timedOut = ({ system, readyTimeoutMs }: SetUpSpec, cause: unknown): Error =>
  environmentError(
    `setUp of ${system.name} did not end within ${readyTimeoutMs} ms`,
    '--ready-timeout-ms gives it more time',
    cause,
  );

const quotedMax = 3;

/** Begins with the first error. A later one, such as "table exists", may be only its effect. */
function failed({ system }: SetUpSpec, errors: readonly unknown[]): Error {
  const [first, ...later] = new Set(errors.map((error) => `"${rootCauseOf(error)}"`));
  const origin = errorOriginOf(errors.find(isBug) ?? errors[0]);
  const then = later.length > 0 ? `; its retries threw ${later.slice(-quotedMax).join(', ')}` : '';
  const hints = [
    origin !== undefined && `thrown at ${origin}`,
    errors.length > 1 && `it was tried ${errors.length} times within --ready-timeout-ms`,
    later.length > 0 && 'it must be safe to repeat after a partial success',
    'see docs/reference/systems.md',
  ];
  return environmentError(
    `${first} was thrown by setUp of ${system.name}${then}`,
    hints.filter(Boolean).join('; '),
    errors[0],
  );
}

/**
 * Rejects when the signal aborts, so that a `setUp` that ignores its signal cannot delay the run.
 */
const aborted = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true });
    if (signal.aborted) reject(signal.reason as Error);
  });
