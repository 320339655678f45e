import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test("changes V8's flags, and restores exactly those that the compile cache was made for", () => {
  // The tag is a hash of all flags. The mock keeps a slow start from counting as a long job.
  const program = `
    import { cachedDataVersionTag as tag } from 'node:v8';
    import { endShortJob, tuneForShortJob } from '${new URL('short-job.ts', import.meta.url).href}';
    const usual = tag();
    const isUsualAfter = (user, step) => {
      process.cpuUsage = () => ({ user });
      step();
      return tag() === usual;
    };
    console.log(JSON.stringify({
      short: isUsualAfter(0, tuneForShortJob),
      ended: isUsualAfter(0, endShortJob),
      again: isUsualAfter(0, tuneForShortJob),
      long: isUsualAfter(5e6, tuneForShortJob),
    }));
  `;
  const stdout = execFileSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout)).toEqual({ short: false, ended: true, again: false, long: true });
});
