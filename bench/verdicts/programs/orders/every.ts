/** A timer whose runs never overlap, and that survives their errors. */
import { logError } from '../service-kit/http.ts';

export function every(ms: number, work: () => Promise<void>): void {
  setTimeout(
    () =>
      void work()
        .catch(logError)
        .then(() => every(ms, work)),
    ms,
  );
}
