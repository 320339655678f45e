/**
 * The `unhandled-errors` checker lists operations that ended with errors that the client does not
 * handle.
 *
 * Such an operation is `info`, which is safe, but may hide a bug in the client. So each error is
 * reported as a note, not as a violation. Errors from dsp's error registry are not reported.
 */
import { isSessionErrorCode } from '../src/core/model/error-registry.ts';
import { eachEntry } from '../src/core/history/entry-columns.ts';
import { type Operation, pair } from '../src/core/history/operation.ts';
import { type Finding, unknown, valid } from '../src/core/findings/verdict.ts';
import { note } from './claims/findings.ts';
import { counted } from './claims/shown.ts';
import type { NamedChecker } from './spec.ts';

export const unhandledErrors: NamedChecker = {
  name: 'unhandled-errors',
  description: 'notes errors that ended operations and that the client does not handle',
  spec: { checker: 'unhandled-errors' },
  check({ history }) {
    const { operations } = pair(eachEntry(history));
    const byError = Map.groupBy(operations.filter(isUnhandled), ({ error }) => error!);
    const findings = [...byError].toSorted(([, a], [, b]) => b.length - a.length).map(toNote);
    return {
      checker: 'unhandled-errors',
      verdict: operations.length === 0 ? unknown('vacuous') : valid,
      summary:
        operations.length === 0
          ? 'there were no client operations'
          : `${counted(findings.length, 'unhandled error')} in ${counted(operations.length, 'operation')}`,
      findings: findings.slice(0, findingsMax),
      figures: { operations: operations.length, errorsUnhandled: findings.length },
    };
  },
};

const isUnhandled = ({ outcome, error }: Operation): boolean =>
  outcome === 'info' && error !== undefined && !isSessionErrorCode(error);

const toNote = ([error, operations]: [string, Operation[]]): Finding =>
  note(
    'unhandled-error',
    `${counted(operations.length, 'operation')} ended in: ${error}`,
    operations,
  );

const findingsMax = 20;
