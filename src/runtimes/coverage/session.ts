/**
 * Controls V8's coverage counters in this process. Only code that is compiled after `startCounting`
 * is counted.
 */
import type { Session } from 'node:inspector/promises';
import type { Script } from './origins.ts';

let session: Session | undefined;
/** The scripts of simulated nodes. Keyed by V8's id, because clients may load the same files. */
const compiled = new Map<string, Script>();

export async function startCounting(): Promise<void> {
  session = new (await import('node:inspector/promises')).Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
}

export const isCounting = (): boolean => session !== undefined;

export const noteCompiled = (scriptId: string, script: Script): void =>
  void compiled.set(scriptId, script);

export const compiledAs = (scriptId: string): Script | undefined => compiled.get(scriptId);

/** The counts since the last call; none if counting has not been started. */
export const takeCounts = async () =>
  (await session?.post('Profiler.takePreciseCoverage'))?.result ?? [];
