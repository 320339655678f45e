/** Widens columns or rows that must hold content spanning several of them. */

/**
 * Makes the sizes from `from` up to `to` at least `needed` in total; missing size is distributed
 * evenly.
 */
export function widen(sizes: number[], from: number, to: number, needed: number): void {
  const total = sizes.slice(from, to).reduce((sum, size) => sum + size, 0);
  const extra = Math.max(0, needed - total) / Math.max(1, to - from);
  for (let i = from; i < to; i++) sizes[i]! += extra;
}
