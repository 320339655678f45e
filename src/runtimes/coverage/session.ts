/** V8's counters in this process. Only code that is compiled after the start has them. */
import type { Session } from 'node:inspector/promises';

/** What the simulator has compiled, which is not the text of any file. */
export interface Compiled {
  readonly text: string;
  readonly map?: string;
}

let session: Session | undefined;
const compiled = new Map<string, Compiled>();

export async function startCounting(): Promise<void> {
  session = new (await import('node:inspector/promises')).Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
}

export function noteCompiled(name: string, script: Compiled): void {
  if (session !== undefined) compiled.set(name, script);
}

export const compiledAs = (name: string): Compiled | undefined => compiled.get(name);

/** The counts since the last call; none if counting has not been started. */
export const takeCounts = async () =>
  (await session?.post('Profiler.takePreciseCoverage'))?.result ?? [];
