/** Relates the exit of a node to the crash that its output reports. */
import { exitCodeOf } from '../model/node-exit.ts';
import { type Symptom, symptomOfSignal } from './crash-formats.ts';
import { type Crash, type CrashReport, crashReportsIn, endsWith } from './crash-reports.ts';
import { messageTitle } from './log-message.ts';

export interface ProcessExit {
  /** `exit code 1` or a signal. */
  readonly how: string;
  /** The line of its output that says why. */
  readonly error: string | undefined;
}

/** A server may log for a while between an error and its exit, as it shuts down. */
const lastLinesMax = 60;

/** `outputs` are stderr and stdout since the start of the process. */
export function crashOfExit(exit: ProcessExit, outputs: readonly string[]): Crash {
  const streams = outputs.map((output) => output.trimEnd().split('\n'));
  const reports = streams
    .flatMap((lines) => [...crashReportsIn(lines)].slice(-1))
    .filter((report) => explainsExit(report, exit));
  const report = reports.find(({ isBareSignal }) => !isBareSignal) ?? reports[0];
  if (report !== undefined && report.symptom !== 'abort') return { ...report, casualty: 'process' };
  return {
    symptom: symptomOfStatus(exit.how) ?? report?.symptom ?? 'exit',
    casualty: 'process',
    explanation: streams.flatMap((lines) => lines.slice(-lastLinesMax)),
  };
}

/** Whether a report from shortly before the exit is about the same crash. */
export function explainsExit(report: CrashReport, { how, error }: ProcessExit): boolean {
  const signal = symptomOfStatus(how);
  const isQuoted = error !== undefined && isQuotedIn(report, error);
  if (signal === undefined) return isQuoted;
  return endsWith(report, signal) && (isQuoted || report.casualty === 'process');
}

function isQuotedIn(
  { symptom, firstLine, message, explanation }: CrashReport,
  error: string,
): boolean {
  const quote = messageTitle(error);
  const lines = symptom === 'abort' ? [firstLine, message] : explanation;
  return lines
    .map((line) => messageTitle(line))
    .some((title) => title === quote || (/\p{L}{3}/u.test(title) && quote.includes(title)));
}

/** A shell or a container reports the signal of its program as an exit code above 128. */
function symptomOfStatus(how: string): Symptom | undefined {
  const code = exitCodeOf(how);
  return symptomOfSignal(code === undefined ? how : String(code - 128));
}
