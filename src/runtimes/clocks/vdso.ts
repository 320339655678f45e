/**
 * The vDSO: code of the kernel that is mapped into every process, with which programs read the
 * clocks. It is the same in all processes of a host, at another address in each.
 */
import { closeSync, openSync, readFileSync, readSync } from 'node:fs';

export interface Vdso {
  /** Offsets and sizes of its functions. */
  readonly functions: ReadonlyMap<string, { readonly offset: number; readonly size: number }>;
}

/** Its type among the values that the kernel gives to a program, from `linux/auxvec.h`. */
const sysinfoHeader = 33n;

/**
 * The address of a process's vDSO; 0 if it has none of 64 bits, undefined if it has ended or is
 * just becoming another program.
 */
export function vdsoAddress(pid: number | 'self'): number | undefined {
  const values = readFileSync(`/proc/${pid}/auxv`);
  if (values.length <= 16) return undefined;
  for (let at = 0; at + 16 <= values.length; at += 16)
    if (values.readBigUInt64LE(at) === sysinfoHeader) return Number(values.readBigUInt64LE(at + 8));
  return 0;
}

/** Two pages; the image of x86-64 has not been larger. */
const imageBytes = 2 * 4096;

/** Parses the vDSO of this process; undefined if it has none. */
export function readVdso(): Vdso | undefined {
  const address = vdsoAddress('self');
  if (!address) return undefined;
  const image = Buffer.alloc(imageBytes);
  const memory = openSync('/proc/self/mem', 'r');
  try {
    readSync(memory, image, 0, image.length, address);
  } finally {
    closeSync(memory);
  }
  return { functions: functionsOf(image) };
}

/** Types of program headers and of entries of the dynamic section, from elf(5). */
const dynamicSegment = 2;
const stringTable = 5n;
const symbolTable = 6n;
const symbolBytes = 24;

/** The linker puts the strings directly after the symbols, so that they mark the end of these. */
function functionsOf(image: Buffer): Vdso['functions'] {
  const numberAt = (at: number): number => Number(image.readBigUInt64LE(at));
  const headers = Array.from(
    { length: image.readUInt16LE(56) },
    (_, n) => numberAt(32) + n * image.readUInt16LE(54),
  );
  const dynamic = numberAt(headers.find((at) => image.readUInt32LE(at) === dynamicSegment)! + 8);
  const entry = (wanted: bigint): number => {
    let at = dynamic;
    while (image.readBigUInt64LE(at) !== wanted) at += 16;
    return numberAt(at + 8) % imageBytes;
  };
  const [symbols, strings] = [entry(symbolTable), entry(stringTable)];
  const found = new Map<string, { offset: number; size: number }>();
  for (let at = symbols; at + symbolBytes <= strings; at += symbolBytes) {
    const name = strings + image.readUInt32LE(at);
    found.set(image.toString('latin1', name, image.indexOf(0, name)), {
      offset: numberAt(at + 8),
      size: numberAt(at + 16),
    });
  }
  return found;
}
