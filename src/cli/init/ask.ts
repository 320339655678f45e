/** Asks on a terminal which of several services clients should use. */
import { type Candidate, candidateText } from './compose-system.ts';

/** Undefined if the input ends without a choice. */
export async function askForClients(
  candidates: readonly Candidate[],
  lines: AsyncIterable<string>,
  say: (lines: readonly string[]) => void,
): Promise<string | undefined> {
  const prompt = `Type a name or a number from 1 to ${candidates.length} [1]:`;
  const choices = candidates.map((each, index) => `  ${index + 1}  ${candidateText(each)}`);
  say(['Which service should clients send their requests to?', ...choices, prompt]);
  for await (const line of lines) {
    const typed = line.trim() || '1';
    const chosen = candidates.find(({ name }) => name === typed) ?? candidates[Number(typed) - 1];
    if (chosen !== undefined) return chosen.name;
    say([prompt]);
  }
  return undefined;
}
