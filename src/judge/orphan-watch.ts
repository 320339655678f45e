/**
 * Ends this process when its parent has ended, even while a check keeps the event loop busy.
 *
 * That needs a separate thread. Its code is a string of plain JavaScript: a thread that loads
 * TypeScript would load Node's WebAssembly compiler for it, and V8 has crashed when several threads
 * of a process did so.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Resolves when the thread is running. Until then the event loop must not be blocked. */
export async function endWithParent(): Promise<void> {
  process.on('disconnect', () => process.exit());
  const watcher = new Worker(workerSource, { eval: true });
  await once(watcher, 'message');
  watcher.unref();
}

const workerSource = `
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
  }, 500);
  require('node:worker_threads').parentPort.postMessage('watching');
`;
