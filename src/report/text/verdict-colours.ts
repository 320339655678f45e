/** Apart from `terminal.ts`, which the check of a history file is faster without. */
export const verdictColours = {
  valid: 'green',
  invalid: 'red',
  unknown: 'yellow',
  error: 'magenta',
} as const;
