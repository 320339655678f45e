/**
 * `dsp check FILE --report PATH`: writes a report about one history file and the findings in it.
 */
import { DspError, exitStatus, messageOf } from '../core/errors.ts';
import {
  type CheckResult,
  invalid,
  unknown,
  valid,
  type Verdict,
} from '../core/findings/verdict.ts';
import { readHistoryFile } from '../store/formats/read-history.ts';
import type { CheckFileOptions, CheckRow } from '../judge/check-files.ts';
import type { JudgedFile } from '../report/file-report.ts';
import { renderFileReport } from '../report/render.ts';
import { recheckFileCommand } from '../run/plan/replay.ts';
import { versions } from '../run/versions.ts';
import { printMessage } from './output.ts';

/**
 * Writes the report to `path`. `row` is the result of the check, and must have a verdict. Resolves
 * to 0, or to an error status if the report cannot be written, which does not change the verdict.
 */
export async function writeCheckReport(
  row: CheckRow,
  options: CheckFileOptions,
  path: string,
): Promise<number> {
  try {
    await renderFileReport(judgedFile(row, options), path);
    return exitStatus.valid;
  } catch (thrown) {
    printMessage(`dsp: the report ${path} could not be written: ${messageOf(thrown)}`);
    return thrown instanceof DspError ? exitStatus[thrown.code] : exitStatus.environment;
  }
}

/** Reads the file again, because it was judged in another process. */
function judgedFile(row: CheckRow, options: CheckFileOptions): JudgedFile {
  const flags = optionsAsFlags(options);
  return {
    path: row.file,
    history: readHistoryFile(row.file, options.format, options),
    check: checkOf(row, options.checker),
    notes: row.findings.filter(({ type }) => type === malformedHistory),
    options: flags,
    recheck: recheckFileCommand(row.file, flags),
    versions: versions(),
  };
}

/** The type of notes about problems of the file (`judge/malformed.ts`). */
const malformedHistory = 'malformed-history';

/** The options keyed by their flag names, without those that have no value. */
function optionsAsFlags(options: CheckFileOptions): JudgedFile['options'] {
  const { checker, model, engine, consistency, keys, format, independent, strict } = options;
  const optionPairs = Object.entries(options.options ?? {}).map(
    ([name, value]) => `${name}=${JSON.stringify(value)}`,
  );
  const flags = {
    checker,
    model,
    engine,
    consistency,
    keys,
    option: optionPairs.length === 0 ? undefined : optionPairs,
    rename: options.rename && Object.entries(options.rename).map(([from, to]) => `${from}=${to}`),
    format: format === 'auto' ? undefined : format,
    independent: independent === 'auto' ? undefined : independent === 'yes',
    strict: strict === true ? true : undefined,
  };
  return Object.fromEntries(
    Object.entries(flags).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

/**
 * Converts the row to a checker's result. Checkers of transactions also set `not` and `alsoNot`,
 * the isolation levels that the anomalies rule out.
 */
function checkOf(row: CheckRow, checker: string): CheckResult {
  const { summary, findings, anomalyTypes, not, alsoNot } = row;
  return {
    checker,
    verdict: verdictOf(row),
    summary,
    findings: findings.filter(({ type }) => type !== malformedHistory),
    ...(anomalyTypes && not && alsoNot ? { isolation: { anomalyTypes, not, alsoNot } } : {}),
  };
}

function verdictOf({ file, verdict, kind, reason }: CheckRow): Verdict {
  if (verdict === 'valid') return valid;
  if (verdict === 'invalid' && kind !== undefined) return invalid(kind);
  if (verdict === 'unknown' && reason !== undefined) return unknown(reason);
  throw new Error(`${file} has no verdict to report`);
}
