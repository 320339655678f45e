/**
 * The controller's side of overlapping syncs (`slow-syncs.ts`): it passes each disk's requests on
 * to a tracer. A thread can have only one tracer, so that of the run's clocks is used if there is
 * one. Otherwise a tracer is started for the first such fault.
 */
import { messageOf } from '../../../core/errors.ts';
import { startTracer, type TracerProcess } from '../../clocks/start-tracer.ts';
import type { DiskProcess } from './disk-process.ts';

type Disk = DiskProcess['disk'];
export type ReturnTracer = Pick<TracerProcess['api'], 'delayReturn'>;

export class SyncReturns implements AsyncDisposable {
  readonly #resources = new AsyncDisposableStack();
  readonly #disks = new Set<Disk>();
  #tracer: Promise<ReturnTracer> | undefined;

  useTracer(tracer: ReturnTracer): void {
    this.#tracer = Promise.resolve(tracer);
  }

  /** Handles the disk's requests from now on. */
  async serve(disk: Disk): Promise<void> {
    const tracer = await (this.#tracer ??= this.#startTracer());
    if (this.#disks.has(disk)) return;
    this.#disks.add(disk);
    // The loop fails when the disk's process ends, which is reported elsewhere.
    forwardRequests(disk, tracer).catch(() => {});
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#tracer;
    await this.#resources.disposeAsync();
  }

  async #startTracer(): Promise<ReturnTracer> {
    try {
      const { api } = this.#resources.use(await startTracer());
      // Wait until it responds, or the first sync would wait for its startup.
      await api.read();
      return api;
    } catch (error) {
      return { delayReturn: async () => `dsp cannot start its tracer (${messageOf(error)})` };
    }
  }
}

async function forwardRequests(disk: Disk, tracer: ReturnTracer): Promise<never> {
  for (;;) {
    const { thread, delayMs } = await disk.nextReturnDelay();
    const whyNot = await tracer.delayReturn(thread, delayMs).catch(messageOf);
    await disk.confirmReturnDelay({ whyNot });
  }
}
