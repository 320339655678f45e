/**
 * Finds the functions of a process's vDSO, the kernel code that is mapped into every process and
 * through which programs read the clocks.
 */
import { readFileSync } from 'node:fs';
import type { Memory } from './memory.ts';

/** All numbers are addresses in the process. */
export interface Vdso {
  readonly address: number;
  readonly functions: ReadonlyMap<string, number>;
  /** A `syscall` instruction; the clock functions have one as their fallback. */
  readonly systemCall: number;
}

/** AT_SYSINFO_EHDR of `linux/auxvec.h`: the auxiliary vector entry with the vDSO's address. */
const sysinfoHeader = 33n;

function vdsoAddress(thread: number): number | undefined {
  const values = readFileSync(`/proc/${thread}/auxv`);
  // Each entry has an 8-byte type and an 8-byte value.
  for (let at = 0; at + 16 <= values.length; at += 16)
    if (values.readBigUInt64LE(at) === sysinfoHeader) return Number(values.readBigUInt64LE(at + 8));
  return undefined;
}

/** The image has one or two pages. */
const imageBytesMax = 4 * 4096;
const elf64 = Buffer.from('\x7fELF\x02', 'latin1');
const syscallInstruction = Buffer.from([0x0f, 0x05]);

/** Returns undefined if the process has no 64-bit vDSO. */
export function readVdso(thread: number, memory: Memory): Vdso | undefined {
  const address = vdsoAddress(thread);
  if (address === undefined) return undefined;
  const image = memory.read(address, imageBytesMax);
  if (!image.subarray(0, elf64.length).equals(elf64)) return undefined;
  const functions = functionsOf(image, address);
  return { address, functions, systemCall: address + image.indexOf(syscallInstruction) };
}

/** Types of program headers and of entries of the dynamic section, from elf(5). */
const dynamicSegment = 2;
const stringTable = 5n;
const symbolTable = 6n;
const symbolBytes = 24;

/**
 * Reads the ELF symbol table. The linker puts the string table directly after it, which marks its
 * end.
 */
function functionsOf(image: Buffer, address: number): Vdso['functions'] {
  const numberAt = (at: number): number => Number(image.readBigUInt64LE(at));
  // The ELF header has e_phoff at offset 32, e_phentsize at 54 and e_phnum at 56.
  const headers = Array.from(
    { length: image.readUInt16LE(56) },
    (_, n) => numberAt(32) + n * image.readUInt16LE(54),
  );
  // A program header has its type at offset 0, and the segment's position in the image at 8.
  const dynamic = numberAt(headers.find((at) => image.readUInt32LE(at) === dynamicSegment)! + 8);
  // Returns the value of an entry of the dynamic section: 8 bytes of tag, then 8 bytes of value.
  const entry = (wanted: bigint): number => {
    let at = dynamic;
    while (image.readBigUInt64LE(at) !== wanted) at += 16;
    return numberAt(at + 8);
  };
  const symbols = entry(symbolTable);
  const strings = entry(stringTable);
  const found = new Map<string, number>();
  for (let at = symbols; at + symbolBytes <= strings; at += symbolBytes) {
    // A symbol has the position of its name in the string table at offset 0, and its value at 8.
    const name = strings + image.readUInt32LE(at);
    found.set(image.toString('latin1', name, image.indexOf(0, name)), address + numberAt(at + 8));
  }
  return found;
}
