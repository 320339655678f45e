/** Adds the fingerprints of a run's violations and warnings to a `--known` file. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { messageOf, usageError } from '../core/errors.ts';
import { decodeText } from '../core/text/decode-text.ts';
import { quoted } from '../core/text/shell-quoting.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import {
  type FailureKind,
  failureKindsOf,
  normalFingerprint,
  verdictIn,
  warningsOf,
} from './fingerprint.ts';
import { readKnownFile } from './known-file.ts';

export const defaultKnownFile = 'known.txt';

export const acceptCommand = (folder: string, file = defaultKnownFile): string =>
  `npx dsp known ${quoted(folder)}${file === defaultKnownFile ? '' : ` --file ${quoted(file)}`}`;

/**
 * Creates or extends the file. `notAdded` are the run's errors and unknown results. Throws a usage
 * error, and changes nothing, if the file exists and is not a `--known` file.
 */
export function acceptFindings(
  verdict: VerdictFile,
  path: string,
): Readonly<Record<'added' | 'notAdded', readonly FailureKind[]>> {
  const exists = existsSync(path);
  const listed = new Set(exists ? readKnownFile(path).flatMap(({ readings }) => readings) : []);
  const { added = [], notAdded = [] } = Object.groupBy(
    [...failureKindsOf(verdict), ...warningsOf(verdict)].filter(
      ({ fingerprint }) => !listed.has(fingerprint),
    ),
    ({ fingerprint }) =>
      ['invalid', 'warning'].includes(verdictIn(fingerprint)) ? 'added' : 'notAdded',
  );
  if (exists && added.length === 0) return { added, notAdded };

  // The file is written whole, as UTF-8, because PowerShell may have saved it as UTF-16.
  const bytes = exists ? readFileSync(path) : Buffer.alloc(0);
  const newline = bytes.includes('\r') ? '\r\n' : '\n';
  const old = decodeText(bytes).replaceAll('\n', newline);
  const entries = added.map(
    ({ summary, fingerprint }) => `# ${normalFingerprint(summary)}${newline}${fingerprint}`,
  );
  const blocks = [old.trimEnd(), ...entries].filter((block) => block !== '');
  try {
    writeFileSync(path, blocks.map((block) => block + newline).join(newline));
  } catch (thrown) {
    throw usageError(`--file: ${path} cannot be written: ${messageOf(thrown)}`);
  }
  return { added, notAdded };
}
