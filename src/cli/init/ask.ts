/** Asks the user to choose, on the terminal. */

export interface Question<Name extends string> {
  readonly text: string;
  readonly choices: readonly Choice<Name>[];
  /** An empty line selects the first choice. */
  readonly hasDefault?: true;
}

interface Choice<Name extends string> {
  readonly name: Name;
  readonly text: string;
  readonly details?: readonly string[];
}

/**
 * Returns the name of the choice, or undefined if the input ends first. `lines` stays open for the
 * next question.
 */
export async function ask<Name extends string>(
  { text, choices, hasDefault }: Question<Name>,
  lines: AsyncIterator<string>,
  print: (lines: readonly string[]) => void,
): Promise<Name | undefined> {
  const prompt = `Type a name or a number from 1 to ${choices.length}${hasDefault ? ' [1]' : ''}:`;
  const list = choices.flatMap((choice, index) => [
    `  ${index + 1}  ${choice.text}`,
    ...(choice.details ?? []).map((detail) => `       ${detail}`),
  ]);
  print([text, ...list, prompt]);
  for (let line = await lines.next(); !line.done; line = await lines.next()) {
    const typed = line.value.trim() || (hasDefault ? '1' : '');
    const chosen = choices.find(({ name }) => name === typed) ?? choices[Number(typed) - 1];
    if (chosen !== undefined) return chosen.name;
    print([prompt]);
  }
  return undefined;
}
