/**
 * Maelstrom's `broadcast`, `g-set`, `g-counter` and `pn-counter` workloads: what is added must be
 * in every node's final read. Their trials, the short probes of whether a node works, only read:
 * a write after healing could repair what a fault has lost.
 */
import { fromFunction, once } from '../../src/core/generator/operations.ts';
import {
  call,
  finalRead,
  forms,
  type MaelstromWorkload,
  maelstromWorkload,
  read,
} from './requests.ts';

interface SetMessages {
  /** The type of the request that adds, and its field. */
  readonly add: readonly [type: string, field: string];
  /** The field of `read_ok`. */
  readonly all: string;
}

/** Defines a set workload. `broadcast` and `g-set` differ only in the names in their messages. */
const set = (
  name: string,
  description: string,
  { add: [type, field], all }: SetMessages,
): MaelstromWorkload =>
  maelstromWorkload(name, {
    description,
    isSet: true,
    // Every node must serve clients.
    everyNode: true,
    generator: ({ random }) =>
      fromFunction(random, (drawn, n) => (drawn.chance(0.5) ? read : { f: 'add', value: n })),
    trial: () => once(read),
    finalReads: finalRead,
    client: (session) => ({
      async add({ value }, signal) {
        await call(session, { type, [field]: value }, {}, signal);
        return value;
      },
      async read(_, signal) {
        const response = await call(session, { type: 'read' }, { [all]: forms.list }, signal);
        // A list that has an element twice stands for the same set.
        return [...new Set(response[all] as unknown[] | null)];
      },
    }),
    checks: () => [{ checker: 'set-full', options: { eventual: true } }],
  });

export const broadcast = set('broadcast', 'messages reach every node in the end', {
  add: ['broadcast', 'message'],
  all: 'messages',
});

export const gSet = set('g-set', 'a set that only grows, and converges', {
  add: ['add', 'element'],
  all: 'value',
});

const counter = (name: string, description: string, deltaMin: number): MaelstromWorkload =>
  maelstromWorkload(name, {
    description,
    everyNode: true,
    generator: ({ random }) =>
      fromFunction(random, (drawn) =>
        drawn.chance(0.5) ? read : { f: 'add', value: drawn.integer(deltaMin, 5) },
      ),
    trial: () => once(read),
    finalReads: finalRead,
    client: (session) => ({
      async add({ value }, signal) {
        await call(session, { type: 'add', delta: value }, {}, signal);
        return value;
      },
      read: async (_, signal) =>
        (await call(session, { type: 'read' }, { value: forms.wholeNumber }, signal))['value'],
    }),
    checks: () => [{ checker: 'counter', options: { eventual: true } }],
  });

export const gCounter = counter('g-counter', 'a counter that only grows, and converges', 0);

export const pnCounter = counter(
  'pn-counter',
  'a counter that grows and shrinks, and converges',
  -5,
);
