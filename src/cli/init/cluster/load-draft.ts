/** The parts of a cluster's draft whose load is a command. */
import { usageError } from '../../../core/errors.ts';
import { shellWords } from '../../../core/text/shell-words.ts';
import { quotedSource } from '../typescript.ts';
import type { ClientDraft } from './clients/choice.ts';

export const noClient: ClientDraft = {
  lines: [],
  imports: [],
  rows: [['client', 'none', 'your command is the load']],
};

/** The field of `defineConfig`, after a comma. Empty without a command line. */
export function loadField(line: string | undefined): string {
  if (line === undefined) return '';
  const words = shellWords(line);
  if (!words[0]) throw usageError('--load is empty', 'for example --load ./stress.sh');
  return `, load: [${words.map(quotedSource).join(', ')}]`;
}
