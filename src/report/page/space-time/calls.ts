/** The operations of a finding's evidence, prepared for a diagram: their descriptions and roles. */
import type { ReportFinding } from '../../model.ts';
import type { Context } from '../context.ts';
import { operationName, outcomeNames, operationText } from '../operations.ts';

export interface DiagramCall {
  /** Index in the operations. */
  readonly operation: number;
  readonly description: string;
  readonly client: number;
  /** `operation 321 by client 5`. */
  readonly name: string;
  readonly callUs: number;
  /** When the client got its response or gave up. */
  readonly endUs: number;
  /** Its outcome is unknown, so it may take effect at any later time. */
  readonly open: boolean;
  readonly outcome: (typeof outcomeNames)[number];
  /**
   * `blocked`: no legal order can include it. `supporting`: it only shows where a value came from.
   * `evidence`: any other.
   */
  readonly role: 'evidence' | 'supporting' | 'blocked';
}

/** Returns the finding's operations, sorted by call time. */
export function diagramCalls(
  { operations }: Context,
  { operations: findingOperations, evidence }: ReportFinding,
) {
  const drawn = evidence.shape === 'counterexample' ? evidence.operations : [];
  const blocked = evidence.shape === 'counterexample' ? evidence.blocked : -1;
  return findingOperations
    .map((index): DiagramCall => {
      const drawnIndex = drawn.findIndex(({ operation }) => operation === index);
      const outcome = outcomeNames[operations.outcome[index] as 0 | 1 | 2];
      return {
        operation: index,
        description: drawn[drawnIndex]?.description ?? operationText(operations, index),
        client: operations.process[index]!,
        name: operationName(operations, index),
        callUs: operations.callUs[index]!,
        endUs: operations.endUs[index]!,
        open: outcome === 'info',
        outcome,
        role:
          drawnIndex !== -1 && drawnIndex === blocked
            ? 'blocked'
            : drawn[drawnIndex]?.supporting === true
              ? 'supporting'
              : 'evidence',
      };
    })
    .toSorted((a, b) => a.callUs - b.callUs);
}
