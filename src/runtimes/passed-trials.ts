/**
 * Remembers what this host was seen to support. A trial starts several programs, and a sweep or a
 * shrink starts many clusters. A failure is not remembered, because its cause may pass.
 */
const passed = new Set<string>();

/** `whyNot` runs the trial, and resolves with undefined if it passes. */
export async function unlessPassed(
  trial: 'clocks' | 'disks',
  whyNot: () => Promise<string | undefined>,
): Promise<string | undefined> {
  if (passed.has(trial)) return undefined;
  const why = await whyNot();
  if (why === undefined) passed.add(trial);
  return why;
}
