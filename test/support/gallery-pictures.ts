/**
 * What a reader must see, without a click, of the gallery's bugs in Python, Go and Java. Statements
 * are compared with the request of their column, so those of a bystander fail.
 */
import { expect } from 'vitest';
import type { InterleavingRow } from '../../src/core/findings/statements.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';

type Column = readonly InterleavingRow[];

/** `warehouse`: two requests read a product, and each writes what it read plus its own quantity. */
export function expectLostUpdate(verdict: VerdictFile): void {
  const sides = unfoldedColumns(verdict).map((rows) => {
    const [key, kind, quantity] = valuesIn(rows, /products\/(\d+)\/(\w+) \{"quantity":(\d+)/);
    const [view, sign] = kind === 'shipments' ? ['ship', -1] : ['receive', 1];
    const read = rowOf(rows, `^SELECT .* FROM products WHERE id = ${key}\\b`);
    const stock = Number(/stock=(\d+)/.exec(read.result!)![1]) + sign * Number(quantity);
    const write = rowOf(rows, `^UPDATE products SET stock ?= ?${stock}\\b.* WHERE id = ${key}\\b`);
    expect(write.place).toBe(view);
    expect(write.isGuess).toBeUndefined();
    return { key, readNs: read.timeNs, repliedNs: rowOf(rows, /^201/).timeNs };
  });
  expect(sides).toHaveLength(2);
  const [first, second] = sides;
  expect(first!.key).toBe(second!.key);
  expect(first!.readNs).toBeLessThan(second!.repliedNs);
  expect(second!.readNs).toBeLessThan(first!.repliedNs);
}

/** `on-call`: different doctors of one shift each count three on call, and leave. */
export function expectWriteSkew(verdict: VerdictFile): void {
  const sides = unfoldedColumns(verdict).map((rows) => {
    const [shift, doctor] = valuesIn(rows, /shifts\/(\d+)\/absences \{"doctor":"(\w+)"/);
    expect(rowOf(rows, `^SELECT count.* WHERE shift = ${shift} AND on_call`).result).toBe(
      'count=3',
    );
    const write = rowOf(rows, `^UPDATE duties .* WHERE shift = ${shift} AND doctor = '${doctor}'`);
    expect(write).toMatchObject({ result: 'UPDATE 1', isGuess: true });
    return { shift, doctor };
  });
  expect(new Set(sides.map(({ shift }) => shift)).size).toBe(1);
  expect(new Set(sides.map(({ doctor }) => doctor)).size).toBeGreaterThan(1);
}

/** `billing`: the order of the headline is inserted before and after a COMMIT without a reply. */
export function expectRetriedCommit(verdict: VerdictFile): void {
  const [, order] = /^invoice (\d+) took effect/.exec(verdict.summary)!;
  const insert = new RegExp(`^INSERT INTO invoices .*VALUES \\(${order},`);
  // A retry that comes long after the client gave up has a column of its own.
  const isOfOrder = (name: string): boolean => name.endsWith(` ${order}`);
  const rows = unfoldedColumns(verdict, isOfOrder)
    .flat()
    .toSorted((a, b) => a.timeNs - b.timeNs);
  const steps = rows.flatMap(({ text, trouble }) => {
    if (text === 'COMMIT') return trouble?.includes('never got this reply') ? 'lost' : 'commit';
    if (text.startsWith('INSERT')) return insert.test(text) ? 'insert' : 'bystander';
    return [];
  });
  expect(steps).not.toContain('bystander');
  expect(steps.join(' ')).toMatch(/insert lost( insert)+ (commit|lost)/);
}

/** The column `others` has concurrent writes by actions that are not part of the race. */
const isOfRace = (name: string): boolean => name !== 'others';

function unfoldedColumns({ findings }: VerdictFile, isWanted = isOfRace): readonly Column[] {
  const { columns, rows } = findings.find(({ interleaving }) => interleaving)!.interleaving!;
  // Rows of relevance 1 are folded as well where the screen is full.
  const unfolded = rows.filter(({ relevance = 1 }) => relevance > 1);
  const rowsByColumn = columns.map((_, index) => unfolded.filter(({ column }) => column === index));
  return rowsByColumn.filter((_, index) => isWanted(columns[index]!));
}

function rowOf(rows: Column, pattern: string | RegExp): InterleavingRow {
  expect(rows.map(({ text }) => text)).toContainEqual(expect.stringMatching(pattern));
  return rows.find(({ text }) => new RegExp(pattern).test(text))!;
}

const valuesIn = (rows: Column, pattern: RegExp): readonly string[] =>
  pattern.exec(rowOf(rows, pattern).text)!.slice(1);
