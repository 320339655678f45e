import { expect, test } from 'vitest';
import { migrateFinding, migrateRow } from './findings.ts';

const type = 'not-linearizable';

test.each([
  [{ type: 'row-twice', summary: '' }, { type: 'duplicate-row' }],
  [{ type, summary: 'in step kill:all, stale read of key 9' }, { title: 'stale read' }],
  [{ type, summary: 'key "stale read" is not linearizable' }, { title: 'contradiction' }],
  [{ type, title: 'lost write', summary: 'stale read of key 9' }, {}],
  [{ type: 'mine', summary: 'stale read', details: { says: 'a', steps: [1, null] } }, {}],
])('the stored finding %j gets %j', (finding, changes) => {
  expect(migrateFinding(finding)).toEqual({ ...finding, ...changes });
});

test('`says` in the details becomes `description`', () => {
  const step = (name: string) => ({ [name]: 'a', from: { [name]: 'b' }, to: { [name]: 'c' } });
  const details = (name: string) => ({ steps: [step(name)], periods: [{ [name]: 'd' }], key: 1 });
  const finding = migrateFinding({ type: 'G1c', summary: '', details: details('says') });
  expect(finding.details).toEqual(details('description'));
});

test('a row gets the fingerprint with its title, whether or not it lists its kinds', () => {
  const summary = 'stale read of key 9';
  const row = { checker: 'linearizable', finding: type, summary };
  const untitled = { fingerprint: `invalid linearizable ${type}`, summary };
  const titled = { fingerprint: `${untitled.fingerprint} stale read`, summary };
  for (const kinds of [{}, { failureKinds: [untitled] }, { failureKinds: [titled] }])
    expect(migrateRow({ ...row, ...kinds })).toEqual({ ...row, failureKinds: [titled] });
  expect(migrateRow({ finding: 'row-twice', summary })).toEqual({
    finding: 'duplicate-row',
    summary,
  });
});
