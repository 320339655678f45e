/** Shows what has gone wrong in an observed start, without the script's secrets. */
import { basename } from 'node:path';
import { visibleLine } from '../../core/text/visible-text.ts';
import { Origins } from '../../redaction/drafts/origins.ts';
import { lastLinesOf } from './last-lines.ts';
import { endOf, refusalOf, type ScriptOutcome } from './refusal.ts';

const lineLengthMax = 300;
const exitedShownMax = 5;

/** Reports the servers that have exited, and throws if the script gives no configuration. */
export function judgeOutcome(outcome: ScriptOutcome, report: (line: string) => void): void {
  const origins = new Origins(outcome);
  const shortened = (line: string): string => visibleLine(line.slice(0, lineLengthMax));
  const quote = (subject: string, lines: readonly string[]): void => {
    report(`${subject}${lines.length === 0 ? 'it printed nothing' : 'its last lines:'}`);
    for (const line of lines) report(`  ${shortened(origins.masked(line))}`);
  };
  const refusal = refusalOf(outcome, origins.maskedCommand(outcome.command));
  const servers = outcome.exited
    .toSorted((a, b) => Number(b.isFailure) - Number(a.isFailure))
    .slice(0, exitedShownMax)
    .map(({ run }) => ({ run, lines: lastLinesOf(run, outcome.root) }));
  const ownLines = outcome.lastLines.filter(
    (line) => !servers.some(({ lines }) => lines.includes(line)),
  );
  if (refusal !== undefined && (ownLines.length > 0 || servers.length === 0)) quote('', ownLines);
  for (const { run, lines } of servers) {
    const command = origins.maskedCommand([basename(run.program), ...run.words.slice(1)]);
    quote(`${shortened(command)} ${endOf(run)}; `, lines);
  }
  if (refusal !== undefined) throw refusal;
}
