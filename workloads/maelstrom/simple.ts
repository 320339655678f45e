/**
 * Maelstrom's `echo`, `unique-ids` and `lin-kv` workloads, in which each request stands alone.
 *
 * A trial is a short probe of whether the system works. `everyNode` demands that each node serves
 * clients. The last argument of `call` before the signal validates the fields of the response.
 */
import { keysInTurn } from '../objects.ts';
import { registerOperations } from '../register-operations.ts';
import { fail } from '../../src/core/seams/client.ts';
import { constant, fromFunction, inOrder, once } from '../../src/core/generator/operations.ts';
import { workloadRefusals } from '../../src/core/model/workload-refusals.ts';
import { call, forms, maelstromWorkload, succeeded } from './requests.ts';

const echoOf = (number: number) => ({ f: 'echo', value: `Please echo ${number}` });

export const echo = maelstromWorkload('echo', {
  description: 'a node sends back what it gets',
  everyNode: true,
  generator: ({ random }) => fromFunction(random, (_, n) => echoOf(n)),
  trial: (unique) => once(echoOf(unique)),
  client: (session) => ({
    async echo({ value }, signal) {
      const request = { type: 'echo', echo: value };
      const response = await call(session, request, { echo: forms.anything }, signal);
      return response['echo'];
    },
  }),
  checks: () => [{ checker: 'echo' }],
});

const generate = { f: 'generate', value: null };
const id = { description: 'with any value but null', accepts: (value: unknown) => value !== null };

export const uniqueIds = maelstromWorkload('unique-ids', {
  description: 'nodes generate ids: none twice',
  everyNode: true,
  generator: () => constant(generate),
  trial: () => once(generate),
  client: (session) => ({
    generate: async (_, signal) =>
      (await call(session, { type: 'generate' }, { id }, signal))['id'],
  }),
  checks: () => [{ checker: 'unique-ids' }],
});

/** Two of Maelstrom's error codes. */
const keyDoesNotExist = 20;
const preconditionFailed = 22;
/** The key for trials, far above those that the load uses. */
const trialKey = 1_000_000;
const otherValue = fail(workloadRefusals.otherValue);

export const linKv = maelstromWorkload('lin-kv', {
  description: 'a linearizable key-value store with read, write and cas',
  generator: ({ random }) => keysInTurn(random, registerOperations({})),
  trial: (unique) =>
    inOrder([
      { f: 'write', key: trialKey, value: unique },
      { f: 'compare-and-set', key: trialKey, value: [unique, unique + 1] },
      { f: 'read', key: trialKey, value: null },
    ]),
  client: (session) => ({
    async read({ key }, signal) {
      const response = await session.request(
        { type: 'read', key },
        { value: forms.anything },
        signal,
      );
      return response.type === 'error' && response['code'] === keyDoesNotExist
        ? null
        : succeeded(response)['value'];
    },
    async write({ key, value }, signal) {
      await call(session, { type: 'write', key, value }, {}, signal);
      return value;
    },
    async 'compare-and-set'({ key, value }, signal) {
      const [from, to] = value as [number | null, number];
      // A compare-and-set from null is recorded as failed without being sent. The protocol cannot
      // express "the key is absent", and nodes in typed languages need a number.
      if (from === null) return otherValue;
      const response = await session.request({ type: 'cas', key, from, to }, {}, signal);
      if (
        response.type === 'error' &&
        [keyDoesNotExist, preconditionFailed].includes(response['code'] as number)
      )
        return otherValue;
      // Throws for any other error.
      succeeded(response);
      return value;
    },
  }),
  checks: () => [{ checker: 'linearizable', options: { model: 'cas-register' } }],
});
