/**
 * Reads a `--known` file, which lists the failures that should not fail a command. Each line has
 * one fingerprint (the text that identifies a kind of failure), and optionally a `#` comment.
 */
import { readText } from '../core/text/decode-text.ts';
import { messageOf, usageError } from '../core/errors.ts';
import { addEnvironment } from '../redaction/current.ts';
import { redactTitle } from '../redaction/records.ts';
import { Redactor } from '../redaction/redactor.ts';
import { shown } from '../core/text/shown.ts';
import { isErrorFingerprint, normalFingerprint } from './fingerprint.ts';

export interface KnownLine {
  /** The line without its comment. */
  readonly fingerprint: string;
  /**
   * The fingerprints that the line may stand for. A current fingerprint never contains ` #`, but an
   * older one for a log line may, so each ` #` is read both as text and as the start of a comment.
   */
  readonly readings: readonly string[];
  /** Its position in the file, from 0. */
  readonly index?: number;
}

/** Throws a usage error for a file that cannot be read or has an invalid line. */
export function readKnownFile(path: string): KnownLine[] {
  const secrets = new Redactor();
  addEnvironment([process.cwd()], secrets);
  return linesOf(path).flatMap((line, index) => {
    const text = normalFingerprint(line);
    if (text === '' || text.startsWith('#')) return [];
    // The line up to each ` #`. The shortest is the line without its comment.
    const prefixes = Array.from(text.matchAll(/ #/g), (match) => text.slice(0, match.index));
    const [fingerprint = text] = prefixes;
    const where = `--known: ${path}:${index + 1}`;
    if (isErrorFingerprint(fingerprint))
      throw usageError(`${where}: an error cannot be listed as known`, 'remove the line');
    if (!/^(invalid|unknown|warning|unreached) \S+ \S/.test(fingerprint))
      throw usageError(
        `${where}: ${shown(line)} is not a fingerprint`,
        'one on each line, such as: invalid linearizable not-linearizable stale read',
      );
    // A line that contains a secret must also match the redacted fingerprint.
    const readings = [...prefixes, text].flatMap((each) => [each, redactTitle(each, secrets)]);
    return [{ fingerprint, readings: [...new Set(readings)], index }];
  });
}

function linesOf(path: string): string[] {
  try {
    return readText(path).split('\n');
  } catch (thrown) {
    throw usageError(
      `--known: ${path} cannot be read: ${messageOf(thrown)}`,
      'begin with an empty file; dsp then prints the lines to add',
    );
  }
}
