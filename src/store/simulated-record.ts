/**
 * Writes and reads `injected.json`: the faults that the simulator injected without a nemesis. No
 * verdict depends on it, so a damaged file counts as absent.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { redactRecord } from '../redaction/records.ts';
import type { BackgroundFaults, SimulatedRecord } from '../core/model/simulated-record.ts';
import { amount, object, readJson, text } from './read-json.ts';
import { runFiles } from './run-folder.ts';

const reset = object({ atNs: amount, from: text, to: text, unanswered: text.exactOptional() });
const injectedSchema = object({ slowShare: amount, resets: z.array(reset) });

/** Writes nothing if nothing was injected. */
export function writeInjected(folder: string, injected: BackgroundFaults | undefined): void {
  if (injected !== undefined && (injected.slowShare > 0 || injected.resets.length > 0))
    writeRedactedJson(join(folder, runFiles.injected), injected);
}

export const readSimulatedRecord = (folder: string): SimulatedRecord => ({
  injected: read(join(folder, runFiles.injected), injectedSchema),
});

/** Writes a value as redacted JSON, atomically. */
export function writeRedactedJson(path: string, value: unknown): void {
  writeFileSync(`${path}.tmp`, `${JSON.stringify(redactRecord(value))}\n`);
  renameSync(`${path}.tmp`, path);
}

function read<T>(path: string, schema: z.ZodType<T>): T | undefined {
  try {
    return readJson(path, schema);
  } catch {
    return undefined;
  }
}
