/**
 * The thread of one nemesis family: applies its operations, and converts their outcomes to those of
 * the history.
 */
import { harnessError, messageOf } from '../../core/errors.ts';
import { isOwnBug } from '../../core/host/own-bug.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { FaultReport } from '../../core/seams/nemesis.ts';
import type { AbandonReason, RecordedCompletion, Performer } from './performer.ts';
import type { ProcessId } from '../../core/history/entry.ts';

/** Applies an operation of a nemesis to the cluster. */
export type ApplyNemesis = (
  family: string,
  operation: OperationSpec,
  signal: AbortSignal,
) => Promise<FaultReport>;

export class NemesisThread implements Performer {
  readonly timeoutNs: number;
  readonly node = undefined;
  readonly #family: string;
  readonly #apply: ApplyNemesis;
  readonly #recordsBugs: boolean;

  constructor(family: string, timeoutNs: number, apply: ApplyNemesis, recordsBugs = false) {
    this.#family = family;
    this.timeoutNs = timeoutNs;
    this.#apply = apply;
    this.#recordsBugs = recordsBugs;
  }

  async perform(
    operation: OperationSpec,
    _: ProcessId,
    signal: AbortSignal,
  ): Promise<RecordedCompletion> {
    try {
      return outcomeOf(operation, await this.#apply(this.#family, operation, signal));
    } catch (thrown) {
      // A fault that dsp has failed to heal would look like a system that does not recover.
      if (isOwnBug(thrown) && !this.#recordsBugs) {
        const problem = `dsp failed at the ${operation.f} of ${this.#family}: ${String(thrown)}`;
        throw harnessError(problem, 'this is a bug in dsp, not in the system', thrown);
      }
      // The operation may have taken effect in part before it threw.
      return { type: 'info', value: operation.value, error: messageOf(thrown), node: undefined };
    }
  }

  abandon({ value }: OperationSpec, reason: AbandonReason): RecordedCompletion {
    return { type: 'info', value, error: reason, node: undefined };
  }

  ended(): number {
    return 0;
  }

  async close(): Promise<void> {}
}

/**
 * Installed is `ok`, skipped is `fail`, indeterminate is `info`; the evidence is added to the
 * operation's value.
 */
function outcomeOf(
  { value }: OperationSpec,
  { outcome, evidence, effect }: FaultReport,
): RecordedCompletion {
  const reported = { ...withEvidence(value, evidence), ...(effect !== undefined && { effect }) };
  switch (outcome) {
    case 'installed':
      return { type: 'ok', value: reported, error: undefined, node: undefined };
    case 'skipped':
      return { type: 'fail', value: reported, error: 'skipped', node: undefined };
    case 'indeterminate':
      return { type: 'info', value: reported, error: 'indeterminate', node: undefined };
  }
}

/** `{ shape: 'halves', evidence: … }`. A value that is not an object becomes the field `value`. */
function withEvidence(value: unknown, evidence: unknown): object {
  if (value === null || value === undefined) return { evidence };
  if (typeof value !== 'object' || Array.isArray(value)) return { value, evidence };
  return { ...value, evidence };
}
