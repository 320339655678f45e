/** The lines with which a command ends after one run. */
import type { JudgedRun } from '../report/text/judged-run.ts';
import { shortResult } from '../report/text/short/result.ts';
import { closingText, type Fields } from '../report/text/terminal.ts';
import { terminalColumns } from './output.ts';
import { paint } from './paint.ts';

export const resultText = (run: JudgedRun, more: Fields, details: boolean): string[] =>
  (details ? closingText : shortResult)(run, paint, more, terminalColumns());
