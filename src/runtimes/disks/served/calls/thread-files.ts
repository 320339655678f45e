/**
 * Reads the short files that /proc has for a thread. A start needs one for nearly every request,
 * and opening it costs more than reading it, so the latest ones stay open.
 */
import { closeSync, openSync, readSync } from 'node:fs';

const openMax = 32;
const buffer = Buffer.allocUnsafeSlow(4096);
/** By path, the oldest first. */
const descriptors = new Map<string, number>();

/** The current content. Empty if the thread has ended, or belongs to another user. */
export function readThreadFile(
  thread: number,
  name: 'comm' | 'stat' | 'status' | 'syscall',
): string {
  const path = `/proc/${thread}/${name}`;
  // A descriptor fails once its thread has ended, even if a new thread has the same id.
  const fromOpenFile = descriptors.has(path) ? tryRead(path) : undefined;
  return fromOpenFile ?? tryRead(path) ?? '';
}

function tryRead(path: string): string | undefined {
  try {
    const length = readSync(descriptors.get(path) ?? open(path), buffer, 0, buffer.length, 0);
    return buffer.toString('utf8', 0, length);
  } catch {
    close(path);
    return undefined;
  }
}

function open(path: string): number {
  if (descriptors.size >= openMax) close(descriptors.keys().next().value!);
  const descriptor = openSync(path, 'r');
  descriptors.set(path, descriptor);
  return descriptor;
}

function close(path: string): void {
  const descriptor = descriptors.get(path);
  if (descriptor !== undefined) closeSync(descriptor);
  descriptors.delete(path);
}
