/** The `echo` checker: every response has the value of its request. */
import type { Operation } from '../src/core/history/operation.ts';
import type { Claim, ClaimJudgement } from './claims/definition.ts';
import { violation } from './claims/findings.ts';
import { counted, share, truncatedJson } from './claims/shown.ts';
import { atom } from './linearizability/models/values.ts';

export const echo: Claim = {
  name: 'echo',
  description: 'every response has the value of its request',
  reads: ['echo'],
  objects: 'together',
  judge,
  held: ({ echoes = 0 }) => `${counted(echoes, 'response')}, each with the value of its request`,
  violated: {
    'wrong-echo': (count, { echoes = 0 }) =>
      `${share(count, echoes, 'response')} had a different value`,
  },
};

function judge(operations: readonly Operation[]): ClaimJudgement {
  const succeeded = operations.filter(({ outcome }) => outcome === 'ok');
  // `atom` makes values comparable with `===`. Either the whole output or its `echo` may match.
  const findings = succeeded
    .filter(
      (each) => atom(each.input) !== atom(each.output) && atom(each.input) !== atom(echoIn(each)),
    )
    .map((each) =>
      violation(
        'wrong-echo',
        `${truncatedJson(each.input)} came back as ${truncatedJson(echoIn(each))}`,
        [each],
      ),
    );
  const figures = { echoes: succeeded.length };
  return succeeded.length > 0
    ? { findings, figures }
    : { findings, figures, vacuous: 'no request got a response' };
}

/** Maelstrom records the whole body of the response. */
const echoIn = ({ output }: Operation): unknown =>
  typeof output === 'object' && output !== null && 'echo' in output ? output.echo : output;
