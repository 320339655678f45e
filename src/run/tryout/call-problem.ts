/** Explains a call that threw or never returned. */
import { rootCauseOf, rootErrorOf } from '../../core/errors.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { CallAttempt } from './call-log.ts';
import { TryoutProblem } from './stage.ts';

const timedOut = /\babort|timed? ?out/i;
const notConnected = /ECONN|ENOTFOUND|EAI_AGAIN|other side closed|socket hang up/;

/** Explains the first of the calls that failed. */
export function callProblem(failures: readonly CallAttempt[], plan: Plan): TryoutProblem {
  const { call } = failures[0]!;
  const attempts = failures.filter((each) => each.call === call);
  // The rarest error comes first: followers all refuse alike, and the leader has the real one.
  const groups = [...Map.groupBy(attempts, (each) => failureText(each, plan))].toSorted(
    ([, a], [, b]) => a.length - b.length,
  );
  const errors = groups.map(
    ([text, same]) => `at ${same.map(({ node }) => node).join(', ')} ${text}`,
  );
  const [, [rarest]] = groups[0]!;
  return new TryoutProblem(`${call} ${errors.join('; ')}`, hintFor(rarest!), rarest!.node);
}

/** `threw "status 404" (dsp.config.ts:12)` */
export function failureText(attempt: CallAttempt | undefined, plan: Plan): string {
  if (attempt?.state !== 'threw') return `did not return within ${plan.operationTimeoutMs} ms`;
  const { error } = attempt;
  const origin = errorOriginOf(rootErrorOf(error)) ?? errorOriginOf(error);
  return `threw "${rootCauseOf(error)}"${origin === undefined ? '' : ` (${origin})`}`;
}

function hintFor({ call, state, error }: CallAttempt): string {
  const field = call === 'connect' ? '`connect`' : `\`${call}\` in \`connect\``;
  if (state === 'pending' || timedOut.test(rootCauseOf(error)))
    return `check that ${field} gets a complete response, and that the nodes have formed a cluster; --operation-timeout-ms allows more time`;
  if (notConnected.test(rootCauseOf(error)))
    return 'check `ports.client`, and that `connect` uses only the addresses that it is given';
  return `check ${field}, and that the nodes have formed a cluster; if they only need longer until they serve clients, let \`ready\` say so`;
}
