/**
 * Decodes the Huffman code of HTTP/2's headers (RFC 7541, appendix B). The code is canonical: codes
 * of one length are consecutive, and follow the shorter ones. So their lengths define them.
 */

/** This covers printable ASCII, which is all that gRPC allows in a header. */
const charactersByLength: Readonly<Record<number, string>> = {
  5: '012aceiost',
  6: ' %-./3456789=A_bdfghlmnpru',
  7: ':BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz',
  8: '&*,;XZ',
  10: '!"()?',
  11: "'+|",
  12: '#>',
  13: '\0$@[]~',
  14: '^}',
  15: '<`{',
  19: '\\',
};
const codeBitsMax = 19;

/** At any other character, the result ends with an ellipsis. */
export function decodeHuffman(bytes: Uint8Array): string {
  let text = '';
  let length = 0;
  // The bits read so far, minus the first code of their length.
  let rank = 0;
  for (const byte of bytes)
    for (let bit = 7; bit >= 0; bit--) {
      rank = 2 * rank + ((byte >> bit) & 1);
      length += 1;
      if (length > codeBitsMax) return `${text}…`;
      const characters = charactersByLength[length] ?? '';
      if (rank < characters.length) {
        text += characters[rank];
        rank = 0;
        length = 0;
      } else rank -= characters.length;
    }
  return text;
}
