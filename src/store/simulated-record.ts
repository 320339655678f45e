/**
 * `injected.json`, `calls.json` and `statements.json`: what the simulator knows about a run besides
 * its history. No verdict depends on them, so a damaged file counts as absent.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { redactRecord } from '../core/redaction/records.ts';
import type { ActionCall, Injected, SimulatedRecord } from '../core/model/simulated-record.ts';
import type { Statement } from '../core/findings/statements.ts';
import { amount, object, oneOf, readJson, text, texts } from './read-json.ts';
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

const statementsSchema = z.array(
  object({
    action: amount.exactOptional(),
    mentions: amount.exactOptional(),
    from: text,
    to: text,
    connection: amount,
    text,
    parameters: texts,
    place: text.exactOptional(),
    arrivedNs: amount,
    heldNs: amount.exactOptional(),
    endedNs: amount.exactOptional(),
    result: text.exactOptional(),
    isError: z.literal(true).exactOptional(),
    isReplyLost: z.literal(true).exactOptional(),
    waitedFor: object({ connection: amount, until: text }).exactOptional(),
  }),
);

/** Writes nothing if nothing was injected. */
export function writeInjected(folder: string, injected: Injected | undefined): void {
  if (injected !== undefined && (injected.slowShare > 0 || injected.resets.length > 0))
    write(join(folder, runFiles.injected), injected);
}

export const writeCalls = (folder: string, calls: readonly ActionCall[]): void =>
  write(join(folder, runFiles.calls), calls);

export function writeStatements(folder: string, statements: readonly Statement[]): void {
  if (statements.length > 0) write(join(folder, runFiles.statements), statements);
}

export const readSimulatedRecord = (folder: string): SimulatedRecord => ({
  injected: read(join(folder, runFiles.injected), injectedSchema),
  calls: read(join(folder, runFiles.calls), callsSchema),
  statements: read(join(folder, runFiles.statements), statementsSchema),
});

function write(path: string, value: unknown): void {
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
