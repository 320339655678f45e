/** Prompts on the terminal for the service that clients should connect to. */
import { type ClientCandidate, candidateText } from './compose-system.ts';

/** Returns the name of the chosen service, or undefined if the input ends first. */
export async function askForClients(
  candidates: readonly ClientCandidate[],
  lines: AsyncIterable<string>,
  print: (lines: readonly string[]) => void,
): Promise<string | undefined> {
  const prompt = `Type a name or a number from 1 to ${candidates.length} [1]:`;
  const choices = candidates.map((each, index) => `  ${index + 1}  ${candidateText(each)}`);
  print(['Which service should clients send their requests to?', ...choices, prompt]);
  for await (const line of lines) {
    const typed = line.trim() || '1';
    const chosen = candidates.find(({ name }) => name === typed) ?? candidates[Number(typed) - 1];
    if (chosen !== undefined) return chosen.name;
    print([prompt]);
  }
  return undefined;
}
