import { expect, test } from 'vitest';
import type { NodeId } from '../../../core/model/ids.ts';
import { parsePointStep, pointNameOf } from '../points/point-names.ts';
import { mostVariedFirst } from './order.ts';

test('every occasion and every call comes before a second state of a call', () => {
  const images = [
    'before-sync:log@torn',
    'before-sync:log@data-lost',
    'after-create:index@all-kept',
    'stop+after-write:marker@holes',
  ].map((id) => ({
    fault: parsePointStep(id, () => undefined)!,
    state: id.split('@')[1]!,
    node: 'n1' as NodeId,
    losses: {},
  }));
  expect(mostVariedFirst(images).map(({ fault }) => pointNameOf(fault).id)).toEqual([
    'before-sync:log@data-lost',
    'stop+after-write:marker@holes',
    'after-create:index@all-kept',
    'before-sync:log@torn',
  ]);
});
