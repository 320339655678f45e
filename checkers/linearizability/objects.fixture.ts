/**
 * Reference implementations of each model's object, one operation at a time, for generating
 * histories. They are independent of the models.
 */

/** Returns a random number from 0 up to but excluding the given one. */
export type Draw = (below: number) => number;

export interface Asked {
  readonly f: string;
  readonly value: unknown;
}

export interface ObjectResponse {
  readonly type: 'ok' | 'fail' | 'info';
  readonly value: unknown;
}

export interface SequentialObject {
  readonly initial: unknown;
  draw(draw: Draw, values: number): Asked;
  happen(asked: Asked, state: unknown): readonly [ObjectResponse, unknown];
  /** A result of the right shape, correct or not; undefined if the result has no information. */
  lie(asked: Asked, draw: Draw, values: number): unknown;
}

const register = (withCas: boolean): SequentialObject => ({
  initial: null,
  draw(draw, values) {
    const kind = draw(8);
    const value = draw(values);
    if (kind < 4) return { f: 'read', value: null };
    return kind < 6 || !withCas
      ? { f: 'write', value }
      : { f: 'compare-and-set', value: [draw(values), value] };
  },
  happen({ f, value }, state) {
    if (f === 'read') return [{ type: 'ok', value: state }, state];
    if (f === 'write') return [{ type: 'ok', value }, value];
    const [from, to] = value as [unknown, unknown];
    return from === state ? [{ type: 'ok', value }, to] : [{ type: 'fail', value }, state];
  },
  lie: ({ f }, draw, values) => (f === 'read' ? draw(values) : undefined),
});

const letter = (draw: Draw, values: number): string => 'abcdefgh'[draw(values)]!;

const kv: SequentialObject = {
  initial: '',
  draw(draw, values) {
    const kind = draw(8);
    const value = letter(draw, values);
    if (kind < 3) return { f: 'get', value: null };
    if (kind === 3) return { f: 'compare-and-set', value: [letter(draw, values), value] };
    return { f: kind < 6 ? 'put' : 'append', value };
  },
  happen({ f, value }, state) {
    if (f === 'get') return [{ type: 'ok', value: state }, state];
    if (f === 'put') return [{ type: 'ok', value }, value];
    if (f === 'append') return [{ type: 'ok', value }, `${state as string}${value as string}`];
    const [from, to] = value as [unknown, unknown];
    return from === state ? [{ type: 'ok', value }, to] : [{ type: 'fail', value }, state];
  },
  // Often a prefix or an extension of another response.
  lie({ f }, draw, values) {
    if (f !== 'get') return undefined;
    return Array.from({ length: 1 + draw(3) }, () => letter(draw, values)).join('');
  },
};

/** Its calls fail when they must; a wrong result is a success instead. */
const mutex: SequentialObject = {
  initial: false,
  draw: (draw) => ({ f: draw(2) === 0 ? 'acquire' : 'release', value: null }),
  happen: ({ f }, isHeld) =>
    isHeld === (f === 'release')
      ? [{ type: 'ok', value: null }, !isHeld]
      : [{ type: 'fail', value: null }, isHeld],
  lie: () => null,
};

const counter: SequentialObject = {
  initial: 0,
  draw: (draw, values) =>
    draw(2) === 0 ? { f: 'read', value: null } : { f: 'add', value: draw(values + 1) - 1 },
  happen: ({ f, value }, sum) =>
    f === 'read'
      ? [{ type: 'ok', value: sum }, sum]
      : [{ type: 'ok', value }, (sum as number) + (value as number)],
  lie: ({ f }, draw, values) => (f === 'read' ? draw(2 * values) : undefined),
};

/** A state is a list, in insertion order. */
const set: SequentialObject = {
  initial: [],
  draw(draw, values) {
    const kind = draw(8);
    if (kind < 3) return { f: 'read', value: null };
    return { f: kind < 7 ? 'add' : 'remove', value: draw(values) };
  },
  happen({ f, value }, state) {
    const elements = state as readonly unknown[];
    if (f === 'read') return [{ type: 'ok', value: elements }, elements];
    const others = elements.filter((each) => each !== value);
    return [{ type: 'ok', value }, f === 'add' ? [...others, value] : others];
  },
  lie: ({ f }, draw, values) =>
    f === 'read'
      ? Array.from({ length: values }, (_, each) => each).filter(() => draw(2))
      : undefined,
};

const queue: SequentialObject = {
  initial: [],
  draw: (draw, values) =>
    draw(2) === 0 ? { f: 'dequeue', value: null } : { f: 'enqueue', value: draw(values) },
  happen({ f, value }, state) {
    const elements = state as readonly unknown[];
    if (f === 'enqueue') return [{ type: 'ok', value }, [...elements, value]];
    return [{ type: 'ok', value: elements[0] ?? null }, elements.slice(1)];
  },
  lie: ({ f }, draw, values) => (f === 'dequeue' ? draw(values) : undefined),
};

type Step = readonly [f: string, register: string, value: unknown];

const multiRegister: SequentialObject = {
  initial: {},
  draw(draw, values) {
    const step = (): Step =>
      draw(2) === 0 ? ['r', 'xyz'[draw(3)]!, null] : ['w', 'xyz'[draw(3)]!, draw(values)];
    return { f: 'txn', value: Array.from({ length: 1 + draw(3) }, step) };
  },
  happen({ value }, state) {
    const registers = { ...(state as Record<string, unknown>) };
    const answers = (value as readonly Step[]).map(([f, name, written]): Step => {
      if (f === 'w') registers[name] = written;
      return [f, name, registers[name] ?? null];
    });
    return [{ type: 'ok', value: answers }, registers];
  },
  lie: ({ value }, draw, values) =>
    (value as readonly Step[]).map(([f, name, written]) => [
      f,
      name,
      f === 'r' ? draw(values) : written,
    ]),
};

const decree: SequentialObject = {
  initial: null,
  draw: (draw, values) =>
    draw(2) === 0 ? { f: 'read', value: null } : { f: 'propose', value: draw(values) },
  happen({ f, value }, state) {
    const chosen = state ?? (f === 'propose' ? value : null);
    return [{ type: 'ok', value: chosen }, chosen];
  },
  lie: (_, draw, values) => draw(values),
};

export const objects = {
  register: register(false),
  'cas-register': register(true),
  kv,
  mutex,
  counter,
  set,
  queue,
  'multi-register': multiRegister,
  decree,
} satisfies Record<string, SequentialObject>;

export type Family = keyof typeof objects;
