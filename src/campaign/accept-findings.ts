/** Adds the fingerprints of a run's violations and warnings to a `--known` file. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { messageOf, usageError } from '../core/errors.ts';
import { decodeText, withUnixLineEnds } from '../core/text/decode-text.ts';
import { quoted } from '../core/text/shell-quoting.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import {
  failureKindsOf,
  mayStandFor,
  namesOf,
  normalFingerprint,
  verdictIn,
  warningsOf,
  type FailureKind,
} from './fingerprint.ts';
import { readKnownFile } from './known-file.ts';

export const defaultKnownFile = 'known.txt';

export const acceptCommand = (folder: string, file = defaultKnownFile): string =>
  `npx dsp known ${quoted(folder)}${file === defaultKnownFile ? '' : ` --file ${quoted(file)}`}`;

export interface Acceptance {
  readonly added: readonly FailureKind[];
  /** The run's errors and unknown results. */
  readonly notAdded: readonly FailureKind[];
  /** The broad lines that have been replaced by the findings that they may stand for. */
  readonly narrowed: readonly string[];
}

/**
 * Creates or extends the file. Throws a usage error, and changes nothing, if the file exists and is
 * not a `--known` file.
 */
export function acceptFindings(verdict: VerdictFile, path: string): Acceptance {
  const exists = existsSync(path);
  const known = exists ? readKnownFile(path) : [];
  const listed = new Set(known.flatMap(({ readings }) => readings));
  const kinds = [...failureKindsOf(verdict), ...warningsOf(verdict)];
  const { added = [], notAdded = [] } = Object.groupBy(
    kinds.filter((kind) => !namesOf(kind).some((name) => listed.has(name))),
    ({ fingerprint }) =>
      ['invalid', 'warning'].includes(verdictIn(fingerprint)) ? 'added' : 'notAdded',
  );
  const names = new Set(kinds.flatMap(namesOf));
  const acceptable = kinds.filter((kind) => !notAdded.includes(kind));
  const broad = known.filter(
    (line) =>
      acceptable.some((kind) => mayStandFor(line.fingerprint, kind)) &&
      !line.readings.some((reading) => names.has(reading)),
  );
  const result = { added, notAdded, narrowed: broad.map(({ fingerprint }) => fingerprint) };
  if (exists && added.length + broad.length === 0) return result;

  // The file is written whole, as UTF-8, because PowerShell may have saved it as UTF-16.
  const bytes = exists ? readFileSync(path) : Buffer.alloc(0);
  const newline = bytes.includes('\r') ? '\r\n' : '\n';
  // A narrower line takes the position and the comment of the broad one.
  const byBroadLine = Map.groupBy(added, (kind) =>
    broad.find((line) => mayStandFor(line.fingerprint, kind)),
  );
  const old = withUnixLineEnds(decodeText(bytes))
    .split('\n')
    .flatMap((text, index) => {
      const line = broad.find((each) => each.index === index);
      if (line === undefined) return text;
      const [comment = ''] = /\s+#.*/.exec(text) ?? [];
      return (byBroadLine.get(line) ?? []).map(({ fingerprint }) => fingerprint + comment);
    })
    .join(newline);
  const entries = (byBroadLine.get(undefined) ?? []).map(
    ({ summary, fingerprint }) => `# ${normalFingerprint(summary)}${newline}${fingerprint}`,
  );
  const blocks = [old.trimEnd(), ...entries].filter((block) => block !== '');
  try {
    writeFileSync(path, blocks.map((block) => block + newline).join(newline));
  } catch (thrown) {
    throw usageError(`--file: ${path} cannot be written: ${messageOf(thrown)}`);
  }
  return result;
}
