/** Detects the formats that have no separate entries for invocation and completion. */
import { isDbcopJson } from './dbcop-json.ts';
import { isElleExplanation } from './elle-explanation.ts';
import { isPorcupineOperations } from './porcupine-operations.ts';
import type { FormatName } from './registry.ts';
import { isSessionText } from './session-text.ts';

export function detectUnpaired(head: string): FormatName | undefined {
  if (isPorcupineOperations(head)) return 'porcupine-json';
  if (isDbcopJson(head)) return 'dbcop-json';
  if (isElleExplanation(head)) return 'elle-explanation';
  return isSessionText(head) ? 'session-text' : undefined;
}
