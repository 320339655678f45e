/**
 * `injected.json` and `calls.json`: what the simulator knows about a run besides its history. No
 * verdict depends on them, so a damaged file counts as absent.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { ActionCall, Injected, SimulatedRecord } from '../core/simulated-record.ts';
import { amount, object, oneOf, readJson, text } from './read-json.ts';
import { runFiles } from './run-folder.ts';

const reset = object({ atNs: amount, from: text, to: text, unanswered: text.exactOptional() });
const injectedSchema = object({ slowShare: amount, resets: z.array(reset) });
const callsSchema = z.array(
  object({
    action: amount,
    from: text,
    to: text,
    request: text,
    place: text.exactOptional(),
    sentNs: amount,
    arrivedNs: amount.exactOptional(),
    answeredNs: amount.exactOptional(),
    reply: text.exactOptional(),
    end: oneOf('replied', 'refused', 'reset', 'closed', 'abandoned', 'open'),
    endedNs: amount.exactOptional(),
  }),
);

/** Writes nothing if nothing was injected. */
export function writeInjected(folder: string, injected: Injected | undefined): void {
  if (injected !== undefined && (injected.slowShare > 0 || injected.resets.length > 0))
    write(join(folder, runFiles.injected), injected);
}

export const writeCalls = (folder: string, calls: readonly ActionCall[]): void =>
  write(join(folder, runFiles.calls), calls);

export const readSimulatedRecord = (folder: string): SimulatedRecord => ({
  injected: read(join(folder, runFiles.injected), injectedSchema),
  calls: read(join(folder, runFiles.calls), callsSchema),
});

function write(path: string, value: unknown): void {
  writeFileSync(`${path}.tmp`, `${JSON.stringify(value)}\n`);
  renameSync(`${path}.tmp`, path);
}

function read<T>(path: string, schema: z.ZodType<T>): T | undefined {
  try {
    return readJson(path, schema);
  } catch {
    return undefined;
  }
}
