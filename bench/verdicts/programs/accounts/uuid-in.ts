/** Finds an account's id in a body, which spares a parser for each format. */
export const uuidIn = (text: string): string | undefined =>
  /[\da-f]{8}-[\da-f-]{27}/.exec(text)?.[0];
