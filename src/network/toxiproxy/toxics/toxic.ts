/**
 * The interface of a toxic, which processes one direction of one connection.
 *
 * A toxic reads chunks from one side of its stub and writes them to the other. It may be
 * interrupted at any await, because it is changed or removed; then it immediately writes the chunk
 * that it holds, and returns. So only toxics that are designed to lose bytes lose any.
 */
import type { Random } from '../../../core/random.ts';

/** Bytes read from a socket, and when: milliseconds of the monotonic clock. */
export interface Chunk {
  readonly data: Buffer;
  readonly atMs: number;
}

/**
 * The result of a read without a chunk: the sender has closed, the toxic was interrupted, or the
 * time is up.
 */
export type NoChunk = 'ended' | 'interrupted' | 'late';

/** A toxic's access to the stream. Iterating over it reads chunks until the end or an interrupt. */
export interface Stub extends AsyncIterable<Chunk> {
  /** The next chunk; waits for at most `withinMs` if that is given. */
  read(withinMs?: number): Promise<Chunk | NoChunk>;
  /** Passes a chunk on; resolves when there is room for another, or at an interrupt. */
  write(chunk: Chunk): Promise<void>;
  /** Resolves at the given time of the monotonic clock; earlier only at an interrupt. */
  sleepUntil(dueMs: number): Promise<void>;
  /** Ends the stream here: data already written still arrives, then the receiver is closed. */
  close(): void;
}

/** A toxic's settings, by their names in its JSON. */
export type Attributes<Field extends string = string> = Readonly<Record<Field, number>>;

/** Runs until the stream ends or it is interrupted, and again after every change. */
export type Pipe<Field extends string = string> = (
  stub: Stub,
  attributes: Attributes<Field>,
  random: Random,
) => Promise<void>;

export interface ToxicKind<Field extends string = string> {
  /** The settings in display order, 0 by default. */
  readonly fields: readonly Field[];
  /** Without this, the settings are whole numbers. */
  readonly hasFractions?: true;
  /** Why these settings are refused; undefined if they are valid. */
  problemOf?(attributes: Attributes<Field>): string | undefined;
  /** How many chunks may wait before it; one by default. */
  readonly bufferChunks?: number;
  /** Removing it closes the connections that passed through it, because bytes are missing. */
  readonly closesWhenRemoved?: true;
  /** Connections that were opened while it existed always end with a reset. */
  readonly closesWithReset?: true;
  /** Called once per connection, so that a pipe's counters survive a change of the settings. */
  pipe(): Pipe<Field>;
}

/** Infers the types of the pipe from a toxic's list of settings. */
export const toxicKind = <Field extends string>(kind: ToxicKind<Field>): ToxicKind<Field> => kind;

/** The clock of chunks and sleeps. */
export const nowMs = (): number => performance.now();
