/**
 * What the workloads for nodes that speak Maelstrom's JSON protocol share: their one call, the
 * meaning of error codes, and their common checks.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { CallTable, CallReturnType } from '../../src/core/seams/calls.ts';
import type { CheckerSpec } from '../../src/core/seams/checker.ts';
import { fail, info } from '../../src/core/seams/client.ts';
import type { Generator, OperationSpec } from '../../src/core/seams/generator.ts';
import type { MessageBody, MessageCalls, ResponseFields } from '../../src/core/seams/stdio.ts';
import type { Workload } from '../../src/core/seams/workload.ts';
import { eachThread } from '../../src/core/generator/each-thread.ts';
import { limit } from '../../src/core/generator/limit.ts';
import { constant } from '../../src/core/generator/operations.ts';
import { sequence } from '../../src/core/generator/sequence.ts';
import { nothing } from '../../src/core/generator/step.ts';
import { sleep } from '../../src/core/generator/time-limit.ts';
import { untilOk } from '../../src/core/generator/until.ts';
import { numberFromOptions, type MaelstromOptions } from './options.ts';

export type MaelstromWorkload = Workload<MessageCalls>;

const calls: CallTable<MessageCalls> = {
  request: {
    takes: 'body, fields',
    description: "sends a message to the client's node, and returns the response",
    returns: { description: 'a message', accepts: () => true },
  },
};

interface Definition extends Pick<
  MaelstromWorkload,
  'description' | 'generator' | 'client' | 'keysOf'
> {
  readonly options?: MaelstromOptions;
  /** A short probe of whether a node works. No other probe gets the same `unique`. */
  trial(unique: number): Generator;
  readonly finalReads?: (keys: readonly Key[]) => Generator;
  checks(options: MaelstromOptions): readonly CheckerSpec[];
  /**
   * Its operations are those of a set, so the report can show how long each element took to become
   * stable.
   */
  readonly isSet?: true;
  /** Each node must serve clients. In other workloads, followers may refuse every request. */
  readonly everyNode?: boolean;
}

/** Completes a definition to a workload, with the option `availability` and the common checks. */
export const maelstromWorkload = (
  name: string,
  { isSet, everyNode = false, ...definition }: Definition,
): MaelstromWorkload => ({
  ...definition,
  name: `maelstrom-${name}`,
  system: 'maelstrom',
  options: {
    ...definition.options,
    availability: 'the share of operations that must succeed: total, or a number from 0 to 1',
  },
  calls,
  trial: (_, unique) => definition.trial(unique),
  recovery: (_, thread) => definition.trial(thread),
  finalReads: (_, keys) => definition.finalReads?.(keys) ?? nothing,
  checks(options) {
    const okShareMin =
      options['availability'] === 'total' ? 1 : numberFromOptions(options, 'availability', 0, 0, 1);
    return [
      ...definition.checks(options),
      {
        checker: 'messages',
        options: { okShareMin, stable: isSet === true, everyKind: true, everyNode },
      },
      // The pattern matches nothing, so no log line fails the run: Maelstrom does not judge logs,
      // and nodes log whatever they like. A crash still fails.
      { checker: 'log-patterns', options: { patterns: ['^(?!)'] } },
    ];
  },
});

/** The time that nodes get to converge after the faults, without any request. */
const convergenceSeconds = 10;

/**
 * Waits for the nodes to converge, then runs the generator on every client, and so on every node.
 */
export const atTheEnd = (generator: Generator): Generator =>
  sequence([sleep(convergenceSeconds), eachThread(generator)]);

export const read: OperationSpec = { f: 'read', value: null };

/** At the end each client reads, with up to three attempts. */
export const finalRead = (): Generator => atTheEnd(untilOk(limit(3, constant(read))));

/** Maelstrom's error codes. After a definite error the request certainly had no effect. */
const errors: Readonly<Record<number, readonly [name: string, isDefinite: boolean]>> = {
  0: ['timeout', false],
  1: ['node-not-found', true],
  10: ['not-supported', true],
  11: ['temporarily-unavailable', true],
  12: ['malformed-request', true],
  13: ['crash', false],
  14: ['abort', true],
  20: ['key-does-not-exist', true],
  21: ['key-already-exists', true],
  22: ['precondition-failed', true],
  30: ['txn-conflict', true],
};

/**
 * Returns the response unless it is an error. Throws `fail` for a definite error, and `info` for
 * any other, including a node's custom codes.
 */
export function succeeded(response: MessageBody): MessageBody {
  if (response.type !== 'error') return response;
  const code = response['code'] as number;
  const [name, isDefinite] = errors[code] ?? [`error ${code}`, false];
  throw isDefinite ? fail(name) : info(name);
}

/**
 * Sends a request and returns its response, or throws for an error. `fields` validates the
 * response.
 */
export const call = async (
  session: MessageCalls,
  body: MessageBody,
  fields: ResponseFields,
  signal: AbortSignal,
): Promise<MessageBody> => succeeded(await session.request(body, fields, signal));

/** Validators for the fields of responses. */
export const forms = {
  anything: { description: 'with any value', accepts: () => true },
  wholeNumber: { description: 'a whole number', accepts: (value) => Number.isSafeInteger(value) },
  // Go writes an empty slice as null.
  list: { description: 'a list', accepts: (value) => value === null || Array.isArray(value) },
} satisfies Record<string, CallReturnType>;

/** An object whose values all have this form, or null for an empty one. */
export const objectValidator = (
  description: string,
  accepts: (value: unknown) => boolean,
): CallReturnType => ({
  description,
  accepts: (value) =>
    typeof value === 'object' && !Array.isArray(value) && Object.values(value ?? {}).every(accepts),
});
