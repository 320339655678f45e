/**
 * The model of a FIFO queue: enqueue an element; dequeue the oldest, or null if there is none. A
 * dequeue with an unknown outcome may have removed one.
 */
import { dataError } from '../../../src/core/errors.ts';
import { illegal, type Model } from '../model.ts';
import { unknownFunction } from './register.ts';
import { atom, type Atom, describeAtom, outcomeSuffix } from './values.ts';

export interface QueueCall {
  readonly kind: 'enqueue' | 'dequeue' | 'dequeue-unknown';
  readonly element: Atom;
}

const functions = ['enqueue', 'dequeue'];

/** A state is the JSON of its elements, oldest first. */
export const queue = (): Model<string, QueueCall> => ({
  name: 'queue',
  description: 'a first-in-first-out queue; a dequeue of an empty one returns null',
  functions,
  initial: '[]',
  call({ f, input, output, outcome }) {
    if (f === 'enqueue') {
      if (input === undefined || input === null) throw dataError('an enqueue has no value');
      return { kind: 'enqueue', element: atom(input) };
    }
    if (f !== 'dequeue') throw unknownFunction({ name: 'queue', functions }, f);
    if (outcome !== 'ok') return { kind: 'dequeue-unknown', element: null };
    if (output === undefined) throw dataError('a dequeue is ok but has no value');
    return { kind: 'dequeue', element: atom(output) };
  },
  step(state, { kind, element }) {
    const elements = elementsOf(state);
    if (kind === 'enqueue') return JSON.stringify([...elements, element]);
    if (kind === 'dequeue' && oldest(state) !== element) return illegal;
    return JSON.stringify(elements.slice(1));
  },
  // Two hints that prune the search (see `Model`). Enqueues never change the oldest element, so a
  // dequeue of another one stays impossible until some dequeue removes the oldest.
  canReach: (state, { kind, element }) =>
    kind !== 'dequeue' || state === '[]' || oldest(state) === element,
  resets: ({ kind, element }, state) =>
    kind === 'dequeue-unknown' || (kind === 'dequeue' && oldest(state) === element),
  nameCall: ({ kind, element }) => JSON.stringify([kind, element]),
  describeCall({ kind, element }, outcome) {
    if (kind === 'enqueue') return `enqueue ${describeAtom(element)}${outcomeSuffix(outcome)}`;
    return `dequeue → ${kind === 'dequeue' ? describeAtom(element) : '?'}`;
  },
  describeState: (state) => `[${elementsOf(state).map(describeAtom).join(', ')}]`,
});

export const isQueue = (model: Model): boolean => model.name === 'queue' && model.isOwn !== true;

/** Tells whether each next call is legal. Unlike `step`, it does not copy the queue. */
export function queueReplay(): (call: unknown) => boolean {
  const elements: Atom[] = [];
  let head = 0;
  return (call) => {
    const { kind, element } = call as QueueCall;
    if (kind === 'enqueue') {
      elements.push(element);
      return true;
    }
    const removed = head < elements.length ? elements[head++] : null;
    return kind === 'dequeue-unknown' || removed === element;
  };
}

const elementsOf = (state: string) => JSON.parse(state) as Atom[];

/** Null if the queue is empty. */
const oldest = (state: string): Atom => elementsOf(state)[0] ?? null;
