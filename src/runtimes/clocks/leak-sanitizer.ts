/**
 * LeakSanitizer, which is part of AddressSanitizer, stops a program's threads with `ptrace` when it
 * exits. A process can have only one tracer, so under the clock tracer a correct program would log
 * a fatal error and exit with 1. Leak detection is therefore turned off, and the run says so.
 */
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Variables } from '../../core/host/confinement.ts';

/** The variable to add. It overrides `ASAN_OPTIONS`, and the last value of an option counts. */
export const withoutLeakDetection = (environment: Variables): Record<string, string> => ({
  LSAN_OPTIONS: [environment['LSAN_OPTIONS'], 'detect_leaks=0'].filter(Boolean).join(':'),
});

/** Whether the process has LeakSanitizer: in a library (GCC), or in its program (Clang, Rust). */
export async function hasLeakSanitizer(pid: number): Promise<boolean> {
  try {
    const maps = await readFile(`/proc/${pid}/maps`, 'utf8');
    if (/\/lib(clang_rt\.)?[al]san[.-]/.test(maps)) return true;
    return hasHugeMapping(maps) && (await contains(`/proc/${pid}/exe`, 'LeakSanitizer has'));
  } catch {
    // The process has exited.
    return false;
  }
}

/** Sanitizers reserve terabytes of address space, so most programs need not be read. */
const hasHugeMapping = (maps: string): boolean =>
  maps
    .matchAll(/^(\w+)-(\w+) /gm)
    .some(([, from, to]) => Number.parseInt(to!, 16) - Number.parseInt(from!, 16) >= 2 ** 40);

async function contains(path: string, text: string): Promise<boolean> {
  let recent = '';
  for await (const chunk of createReadStream(path, 'latin1')) {
    recent = recent.slice(-text.length) + String(chunk);
    if (recent.includes(text)) return true;
  }
  return false;
}
