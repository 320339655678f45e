/**
 * Limits the age of clients' sessions while faults come and go. A client that keeps its connection
 * for the whole run never finds the second primary of a split brain. Connection pools replace
 * connections after a while, so each session ends some operations after the next fault has begun or
 * ended. That number is drawn from the seed, so that clients do not all reconnect at once.
 */
import { seededRandom } from '../../core/random.ts';

/** The most operations that a session may still make after a fault has begun or ended. */
const operationsMax = 7;

export interface SessionAges {
  /** Reports that a fault has begun or ended. */
  faultChanged(): void;
  /**
   * Begins a session of the thread. Returns a function that tells whether the session is over, to
   * be called once before each operation.
   */
  begin(thread: number): () => boolean;
}

export function sessionAges(seed: string): SessionAges {
  const random = seededRandom(seed).fork('sessions');
  let changes = 0;
  return {
    faultChanged: () => void (changes += 1),
    begin(thread) {
      const changesBefore = changes;
      let remaining: number | undefined;
      return () => {
        if (changes === changesBefore) return false;
        remaining ??= random.fork(`${thread}/${changes}`).integer(0, operationsMax);
        remaining -= 1;
        return remaining < 0;
      };
    },
  };
}
