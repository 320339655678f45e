/** Finds the data in files that may be mostly preallocated zeros. */
import type { SimulatedFile } from '../../model/file.ts';

const chunkBytes = 65_536;
const zeros = Buffer.alloc(chunkBytes);

/** Copies of the chunks that are not all zeros, by their position. */
export type DataChunks = ReadonlyMap<number, Buffer>;

export function dataChunksOf(file: SimulatedFile): DataChunks {
  const chunks = new Map<number, Buffer>();
  for (const [from, to] of file.dataRanges())
    for (let start = from; start < to; start += chunkBytes) {
      const bytes = file.slice(start, Math.min(chunkBytes, to - start));
      if (!zeros.subarray(0, bytes.length).equals(bytes)) chunks.set(start, Buffer.from(bytes));
    }
  return chunks;
}
