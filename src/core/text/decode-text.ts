/** Decodes a text file as editors and shells save it. */

/** UTF-8 or UTF-16. The result has no byte order mark, and its lines end with `\n`. */
export function decodeText(bytes: Buffer): string {
  const encoding = encodings[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/** By byte order mark. Windows PowerShell redirects output as UTF-16. */
const encodings: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' };
