/**
 * A commit whose sync has failed may be recovered all the same, as in SQLite. Many clients
 * report every error of their store as a definite failure, which would then make a correct store
 * seem to invent data. So while a call is being failed, such a write has an unknown outcome.
 */
import {
  isMisdirected,
  isUnreached,
  isWorkloadRefusal,
} from '../../../checkers/availability/error-classes.ts';
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { classify } from '../../core/model/error-registry.ts';
import { info, type OperationError } from '../../core/seams/client.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { CallFaults } from '../../core/seams/host-faults.ts';

/** The error to record instead of `thrown`; undefined if that one stands. */
export function unknownAfterFailedCall(
  faults: Pick<CallFaults, 'affected'> | undefined,
  operation: OperationSpec,
  thrown: unknown,
): OperationError | undefined {
  if ((faults?.affected('fail').length ?? 0) === 0) return undefined;
  const completion = classify(thrown);
  if (completion.type !== 'fail' || isRead(operationKindOf(operation))) return undefined;
  const hasOtherCause =
    completion.error === 'not-sent' ||
    [isUnreached, isMisdirected, isWorkloadRefusal].some((is) => is(completion));
  return hasOtherCause ? undefined : info(`${completion.error} (after a disk error)`);
}
