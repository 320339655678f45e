/**
 * Tells noise from state that survives the reset. Both make a cell differ between the repetitions
 * of one undisturbed execution.
 *
 * A measured duration goes 3, 2, 4, 2, and a random choice returns to an earlier value. Such a cell
 * says nothing about a bug, and is left out. A balance that the service caches goes 10, 20, 30.
 * Leaving that out would hide each lost update, so it makes the references unusable.
 */
import type { RowFact } from './facts.ts';
import { anyValue, json } from './masks.ts';

/** The columns that are noise, as `table.column`. Each list has the facts of one repetition. */
export function noisyColumnsOf(repetitions: readonly (readonly RowFact[])[]): string[] {
  const varyingCells = repetitions.map(
    (facts) =>
      new Map(facts.filter(({ value }) => value === anyValue).map((fact) => [fact.label, fact])),
  );
  const samples = new Map(varyingCells.flatMap((cells) => [...cells]));
  return [...samples].flatMap(([label, { name, before }]) => {
    const values = varyingCells.map((cells) => cells.get(label)?.unmasked ?? before);
    return fluctuates(values) ? [name] : [];
  });
}

/** Whether numbers go both up and down, or other values return after a change. */
function fluctuates(values: readonly unknown[]): boolean {
  const changes = values.filter((value, i) => i === 0 || json(value) !== json(values[i - 1]));
  if (!changes.every(isDecimal)) return new Set(changes.map(json)).size < changes.length;
  const directions = changes.slice(1).map((value, i) => Number(value) > Number(changes[i]));
  return new Set(directions).size > 1;
}

/** Also true for a string, which is how rows hold large and exact numbers. */
export const isDecimal = (value: unknown): boolean => /^"?-?\d+(\.\d+)?"?$/.test(json(value));
