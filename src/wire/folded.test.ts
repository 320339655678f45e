import { expect, test } from 'vitest';
import { briefOf } from './brief.ts';
import { foldedText } from './folded.ts';

const columns = (pattern: string): string =>
  ['id', 'created_at', 'updated_at', 'description', 'customer_id', 'total']
    .map((name) => pattern.replaceAll('%', name))
    .join(', ');

test.each([
  [
    'TypeORM',
    `SELECT ${columns('"Cart"."%" AS "Cart_%"')} FROM "public"."cart" "Cart" LEFT JOIN "line" "Cart__lines" ON "Cart__lines"."cartId"="Cart"."id" LEFT JOIN "item" "a1f3" ON "a1f3"."id"="Cart__lines"."itemId" WHERE ( (("Cart"."id" = $1)) ) AND ( "a1f3"."state" IN ($2) )`,
    "SELECT id, … FROM cart … 2 joins WHERE id = 7 AND item.state IN ('paid')",
  ],
  [
    'Django',
    `SELECT ${columns('"shop_cart"."%"')} FROM "shop_cart" WHERE (("shop_cart"."id" = 1 OR "shop_cart"."n" = 2) AND NOT ("shop_cart"."a" AND "shop_cart"."b")) FOR UPDATE /*route='a'*/`,
    'SELECT id, … FROM shop_cart WHERE (id = 1 OR n = 2) AND NOT (a AND b) FOR UPDATE',
  ],
  [
    'Hibernate',
    'select c1_0.id,c1_0.total from cart c1_0 join line l1_0 on c1_0.id=l1_0.cart_id where l1_0.id=$1',
    'select id, total from cart join line on cart.id=line.cart_id where line.id=7',
  ],
  [
    'Prisma',
    `UPDATE "public"."Cart" SET "n" = ("public"."Cart"."n" - $1) WHERE ("public"."Cart"."state" = $2 AND 1=1) RETURNING ${columns('"public"."Cart"."%"')}`,
    "UPDATE Cart SET n = (n - 7) WHERE state = 'paid' AND 1=1 RETURNING id, …",
  ],
  [
    'knex',
    `insert into "cart" (${columns('"%"')}) values (DEFAULT, DEFAULT, NULL, $2, $1, 5), (1, 2, 3, 4, 5, 6) on conflict ("id") do nothing`,
    "insert into cart (description, customer_id, total, …) values ('paid', 7, 5, …), … 2 rows on conflict (id) do nothing",
  ],
  [
    'SQLAlchemy',
    'UPDATE t SET n=$1::INTEGER WHERE t.a = $2::VARCHAR AND t.b > $2::INTERVAL',
    "UPDATE t SET n=7 WHERE a = 'paid' AND b > 'paid'::INTERVAL",
  ],
  ['an entity', `SELECT "createdAt", ${columns('%')} FROM t`, 'SELECT … FROM t'],
  ['a relation', 'SELECT "t"."id" AS "id" FROM "t"', 'SELECT id FROM t'],
  [
    'a subquery among columns',
    `SELECT ${columns('%')}, sum(n), (SELECT 1 FROM u WHERE u.a = t.a) FROM t`,
    'SELECT id, …, sum(n), (SELECT 1 FROM u WHERE u.a = t.a) FROM t',
  ],
])('folds the SQL of %s', (_, text, expected) => {
  expect(foldedText({ protocol: 'postgresql', text, parameters: ['7', "'paid'"] })).toBe(expected);
});

test.each([
  'SELECT a.n FROM t a JOIN t b ON a.id = b.parent WHERE (a.n + 1) * 2 > $3 AND (a.x, a.y) = (1, 2)',
  `UPDATE t SET ${columns('% = 1')} WHERE note = '${'long '.repeat(30)}' AND tags ? 'a'`,
  'SELECT count(*) AS n FROM "my table"',
])('leaves %s as it is', (text) => {
  expect(foldedText({ protocol: 'postgresql', text, parameters: ['7'] })).toBe(text);
});

test("MySQL's parameters are counted outside of strings and comments", () => {
  const text = 'UPDATE `t` /* ? */ SET a = "?", b = ? WHERE c = ?';
  expect(foldedText({ protocol: 'mysql', text, parameters: ['1', '2'] })).toBe(
    'UPDATE t SET a = "?", b = 1 WHERE c = 2',
  );
});

test.each([
  [
    'postgresql',
    `/* it's */ UPDATE "t" SET a = 'x', b = $$y$$, c = 'cut`,
    'UPDATE t SET a = ?, b = ?, c = ?',
  ],
  ['mysql', 'SELECT "x\\"y", 0xf00d', 'SELECT ?, ?'],
  ['redis', 'SETEX lock 5 x', 'SETEX lock'],
  ['redis', 'AUTH x', 'AUTH'],
  ['http', 'GET http://ann:x@host/a?key=x', 'GET /a'],
] as const)('the brief form has no values: %s, %s', (protocol, text, expected) => {
  expect(briefOf(protocol, text)).toBe(expected);
});
