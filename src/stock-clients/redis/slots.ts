/** The hash slots of Redis Cluster: which one a key has, and which member serves it. */

export interface ClusterMember {
  readonly id: string;
  readonly isSelf: boolean;
  readonly epoch: number;
  readonly slots: readonly (readonly [first: number, last: number])[];
}

/** Parses the reply to `CLUSTER NODES`. */
export const membersIn = (reply: string): ClusterMember[] =>
  reply
    .trim()
    .split(/\r?\n/)
    .map((line) => {
      const [id, _address, flags, _primary, _ping, _pong, epoch, _link, ...slots] = line.split(' ');
      return {
        id: id!,
        isSelf: flags!.split(',').includes('myself'),
        epoch: Number(epoch),
        // Brackets mark a slot that is being migrated.
        slots: slots.filter((range) => !range.startsWith('[')).map(rangeOf),
      };
    });

function rangeOf(text: string): [number, number] {
  const [first, last = first] = text.split('-');
  return [Number(first), Number(last)];
}

export const ownerOf = (
  members: readonly ClusterMember[],
  slot: number,
): ClusterMember | undefined =>
  members.find(({ slots }) => slots.some(([first, last]) => first <= slot && slot <= last));

const slotCount = 16_384;

/** The CRC-16 (XMODEM) of the key, or of the part in its first braces unless that is empty. */
export function hashSlotOf(key: string): number {
  const hashed = /^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key;
  let crc = 0;
  for (const byte of Buffer.from(hashed)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = ((crc << 1) ^ (crc & 0x80_00 ? 0x10_21 : 0)) & 0xff_ff;
  }
  return crc % slotCount;
}
