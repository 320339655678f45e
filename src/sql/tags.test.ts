import { expect, test } from 'vitest';
import { tagsOf, traceparentFor } from './tags.ts';

test.each([
  ["SELECT 1 /*controller='pay',route='orders/%%3Cint%%3Aid%%3E'*/;", ['pay', 'orders/<int:id>']],
  ["SELECT 1/*file='main.go',line='7',route='POST+%2Fa%2F*'*/", ['main.go:7', 'POST /a/*']],
  [
    "SELECT 1 /*action='pay',controller='orders',source_location='a.rb%3A7%3Ain%20%27pay%27'*/",
    ['a.rb:7', 'orders#pay'],
  ],
  ["/*job:Shop::Pay,source_location:a.rb:7:in 'Pay#run'*/ SELECT 1", ['a.rb:7', 'Shop::Pay']],
  ["SELECT 1 /*application:Shop,line:/a.rb:7:in `pay'*/ /* a note */", ['/a.rb:7']],
  ["SELECT 1 /* file='it\\'s%.js' */", ["it's%.js"]],
  ["SELECT '/*file:a.rb*/'", []],
  ["SELECT '/*file:a.rb*/' /* a note */", []],
])('the frames of %s', (sql, frames) => {
  expect(tagsOf(sql)).toEqual({ frames });
});

test('an action is recognised in any span of its trace, and in no other trace', () => {
  expect(traceparentFor(117)).toMatch(/^00-[\da-f]{32}-[\da-f]{16}-01$/);
  const [own, foreign] = [traceparentFor(117).split('-')[1], 'ab'.repeat(16)].map((trace) =>
    tagsOf(`COMMIT /*traceparent='00-${trace}-b7ad6b7169203331-00'*/`),
  );
  expect([own!.action, foreign!.action]).toEqual([117, undefined]);
});
