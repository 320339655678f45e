/** A helper process for tests. Its argument is `concurrent`, `serial` or `late`. */
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { createMutex } from '../../network/links/mutex.ts';
import { serveParent } from './rpc.ts';

export class TestApi {
  readonly #released = Promise.withResolvers<string>();
  #count = 0;

  wait(): Promise<string> {
    return this.#released.promise;
  }

  release(value: string): void {
    this.#released.resolve(value);
  }

  /** Loses updates if calls overlap. */
  async increment(): Promise<number> {
    const count = this.#count;
    await setImmediate();
    return (this.#count = count + 1);
  }

  fail(message: string): void {
    throw new Error(message);
  }

  exit(code: number): void {
    process.exit(code);
  }
}

const mode = process.argv[2];
// Like a listening server, this keeps the process alive.
setInterval(() => {}, 60_000);
process.send!({ notice: 'not a response' });
if (mode === 'late') await once(process, 'disconnect');
serveParent(new TestApi(), mode === 'serial' ? createMutex() : undefined);
