import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { userCallSiteIn } from './user-call-site.ts';

const at = (file: string, line: number): string =>
  `    at check (${pathToFileURL(join(process.cwd(), file)).href}:${line}:5)`;

test('the first frame that is neither Node’s, nor dsp’s, nor of a package', () => {
  const stack = [
    'Error: boom',
    '    at once (node:events:90:1)',
    '    at process.processTicksAndRejections (node:internal/process/task_queues:104:5)',
    '    at async node:internal/modules/esm/loader:647:26',
    at('node_modules/redis/index.js', 2),
    at('src/judge/run-checks.ts', 3),
    at('my tests/dsp.config.ts', 12),
    at('other.ts', 1),
  ];
  expect(userCallSiteIn(stack.join('\n'))).toBe('my tests/dsp.config.ts:12');
  expect(userCallSiteIn(stack.slice(0, 6).join('\n'))).toBeUndefined();
});

test('frames without a name, and those of CommonJS', () => {
  expect(userCallSiteIn('    at async file:///elsewhere/x.mjs:5:1')).toBe('/elsewhere/x.mjs:5');
  expect(userCallSiteIn('    at file:///elsewhere/x.mjs:3:1')).toBe('/elsewhere/x.mjs:3');
  expect(userCallSiteIn('    at Object.<anonymous> (/elsewhere/x.cjs:4:1)')).toBe(
    '/elsewhere/x.cjs:4',
  );
});
