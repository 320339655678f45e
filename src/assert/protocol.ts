/**
 * The protocol between `dsp-harness/assert` in a program under test and dsp itself. Assertions are
 * JSON lines in the format of the Antithesis SDKs, so that one reader serves every language.
 */
export type AssertionKind = 'always' | 'sometimes' | 'reachable' | 'unreachable';

export const outputVariable = 'ANTITHESIS_SDK_LOCAL_OUTPUT';

/** Names a file that holds a `FailpointFault` as JSON while one is active. */
export const failpointsVariable = 'DSP_FAILPOINTS';

const slotName = '__dspAssertions';

/**
 * Returns the slot in which the simulator puts its channel. All copies of this module share it
 * through a non-enumerable global, so that simulated programs see it too. The slot always exists,
 * because looking up a missing global at every call would be ten times slower.
 */
export function simulatorSlot(): { channel: AssertionChannel | undefined } {
  const existing = Reflect.get(globalThis, slotName) as
    | ReturnType<typeof simulatorSlot>
    | undefined;
  const value = existing ?? { channel: undefined };
  if (existing === undefined) Reflect.defineProperty(globalThis, slotName, { value });
  return value;
}

/** Where assertions are reported: a file in a real process, or the simulator. */
export interface AssertionChannel {
  /** True once for each assertion and outcome, so that a hot path builds one line only. */
  isNew(kind: AssertionKind, message: string, condition: boolean): boolean;
  write(line: string): void;
  /** Whether the failpoint with this name fires at this call. */
  fires(name: string): boolean;
}

/** Limits the distinct messages that are remembered: messages that embed values are unbounded. */
const messagesMax = 2000;

/**
 * Creates an `isNew` function. Each kind and outcome has a separate limit, so that other messages
 * cannot crowd out violations.
 */
export function firstOccurrenceFilter(): AssertionChannel['isNew'] {
  // Two sets of messages: index 0 for a false condition, 1 for a true one.
  const outcomes = (): Set<string>[] => [new Set(), new Set()];
  const seen = {
    always: outcomes(),
    sometimes: outcomes(),
    reachable: outcomes(),
    unreachable: outcomes(),
  };
  return (kind, message, condition) => {
    const messages = seen[kind][Number(condition)]!;
    if (messages.has(message) || messages.size >= messagesMax) return false;
    messages.add(message);
    return true;
  };
}

interface Evaluated {
  readonly kind: AssertionKind;
  readonly condition: boolean;
  readonly message: string;
  readonly details: unknown;
  readonly misuse?: string | undefined;
  readonly file: string;
  readonly line: number;
}

/** By kind: `assert_type`, `display_type` and `must_hit`. */
const types = {
  always: ['always', 'AlwaysOrUnreachable', false],
  sometimes: ['sometimes', 'Sometimes', true],
  reachable: ['reachability', 'Reachable', true],
  unreachable: ['reachability', 'Unreachable', false],
} as const;

export function lineOf({
  kind,
  condition,
  message,
  details,
  misuse,
  file,
  line,
}: Evaluated): string {
  const [assert_type, display_type, must_hit] = types[kind];
  const location = { class: '', function: '', file, begin_line: line, begin_column: 0 };
  const fields = { hit: true, must_hit, assert_type, display_type, message, id: message };
  return JSON.stringify({
    antithesis_assert: {
      ...fields,
      condition,
      location,
      details: toPlainJson(details),
      dsp_misuse: misuse,
    },
  });
}

/** Converts details to plain JSON. If that fails, the assertion is still reported. */
function toPlainJson(details: unknown): unknown {
  try {
    return JSON.parse(
      JSON.stringify(details ?? null, (_, value: unknown) => toSerialisable(value)),
    );
  } catch {
    return 'cannot be written as JSON';
  }
}

function toSerialisable(value: unknown): unknown {
  if (typeof value === 'bigint' || value instanceof Error) return String(value);
  return value instanceof Map || value instanceof Set ? [...value] : value;
}

/** The fault that makes failpoints (calls of `failpoint()` in the program) return true. */
export interface FailpointFault {
  /** The chance of an active failpoint to fire when it is called. */
  readonly share: number;
  /** The active failpoints. `half` is a pseudo-random half of them. */
  readonly names: readonly string[] | 'all' | 'half';
  /** The seed of this fault's pseudo-random decisions. */
  readonly draw: number;
}

/**
 * Decides deterministically whether a failpoint fires. `call` identifies the call: its node, and
 * its time or number.
 */
export function isFiring(
  { share, names, draw }: FailpointFault,
  name: string,
  call: string,
): boolean {
  const isActive =
    names === 'half'
      ? fractionOf(`${draw}/${name}`) < 0.5
      : names === 'all' || names.includes(name);
  return isActive && fractionOf(`${draw}/${name}/${call}`) < share;
}

/**
 * Hashes the text to a number in [0, 1), with FNV-1a and MurmurHash3's final mix. It is not shared
 * with `src/core`, because this folder must depend on nothing.
 */
function fractionOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32;
}
