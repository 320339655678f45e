import { expect, test } from 'vitest';
import { nounStem, referenceStem } from './inflection.ts';

const pairs = `order:orders category:categories movie:movies cookie:cookies status:statuses
  address:addresses warehouse:warehouses cache:caches wish:wishes person:people shelf:shelves
  analysis:analyses quiz:quizzes canvas:canvases sku:skus quota:quotas index:indices`;

test.each(pairs.split(/\s+/).map((pair) => pair.split(':') as [string, string]))(
  'matches %s with %s, also in a longer name',
  (singular, plural) => {
    expect(nounStem(singular)).toBe(nounStem(plural));
    expect(referenceStem(`User_${singular}Ids`)).toBe(nounStem(`user_${plural}`));
  },
);

test.each([
  ['stat', 'states'],
  ['state', 'status'],
  ['plan', 'planes'],
  ['id', ''],
])('does not match %s with "%s"', (column, table) => {
  expect(referenceStem(column)).not.toBe(nounStem(table));
});
