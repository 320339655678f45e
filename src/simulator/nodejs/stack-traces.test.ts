import { expect, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';
import { hideEventLoopFrames } from './stack-traces.ts';

test("a program's stack has the frames of the host's event loop only until they are hidden", async () => {
  const source = `process.nextTick(() => console.log(new Error('x').stack));`;
  expect((await runSource(source)).log.join()).toContain('processTicksAndRejections');
  using _ = hideEventLoopFrames();
  const stack = (await runSource(source)).log.join();
  expect(stack).toContain('program.mjs:1');
  expect(stack).not.toContain('processTicksAndRejections');
});
