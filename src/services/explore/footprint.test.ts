import { expect, test } from 'vitest';
import { isComparedWrite } from './footprint.ts';

const shape = { key: ['id'], times: [], generated: [], references: {} };
const schema = {
  tables: { events: shape, log: shape, users: shape },
  ignore: ['log', 'events.announced'],
};

test.each([
  ['INSERT INTO log (line) VALUES ($1)', false],
  ['update "events" set "announced" = $1 where "announced" = $2 returning "id"', false],
  ['UPDATE events SET announced = true, type = $1', true],
  ['UPDATE users SET announced = true', true],
  ['UPDATE events SET announced = true; DELETE FROM events', true],
  ['INSERT INTO events (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET announced = true', true],
  ['DELETE FROM events WHERE announced', true],
])('whether `%s` writes compared data is %s', (text, isCompared) => {
  expect(isComparedWrite({ protocol: 'postgresql', to: 'db', text }, schema)).toBe(isCompared);
});
