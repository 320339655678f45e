import { expect, test } from 'vitest';
import { hashSlotOf, membersIn, ownerOf } from './slots.ts';

test("a key's slot is its CRC-16, or that of a tag that is not empty", () => {
  expect(hashSlotOf('123456789')).toBe(0x31_c3);
  expect(hashSlotOf('a{123456789}{b}')).toBe(0x31_c3);
  expect(hashSlotOf('a{}{123456789}')).not.toBe(0x31_c3);
});

test('a slot belongs to the member that lists it, and not to one that imports it', () => {
  const members = membersIn(`a :6379@16379 myself,master - 0 0 1 connected 0-9 11 [10-<-b]
b 172.18.0.3:6379@16379 master - 0 0 2 connected 10
c 172.18.0.4:6379@16379 slave b 0 0 2 connected
`);
  expect([9, 10, 11, 12].map((slot) => ownerOf(members, slot)?.id)).toEqual([
    'a',
    'b',
    'a',
    undefined,
  ]);
  expect(members.map(({ isSelf }) => isSelf)).toEqual([true, false, false]);
});
