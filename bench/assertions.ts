/** What `dsp-harness/assert` costs outside dsp: `node bench/assertions.ts`. */
import assert from 'node:assert';
import { always, failpoint } from '../src/assert/index.ts';

const calls = 100_000_000;

const loops: Readonly<Record<string, () => unknown>> = {
  always() {
    for (let n = 0; n < calls; n++) always(n >= 0, 'not negative');
  },
  failpoint() {
    for (let n = 0; n < calls; n++) if (failpoint('step')) throw new Error('it fired');
  },
  'node:assert'() {
    for (let n = 0; n < calls; n++) assert.ok(n >= 0, 'not negative');
  },
};

for (const [name, loop] of Object.entries(loops)) {
  const before = process.cpuUsage();
  loop();
  const { user, system } = process.cpuUsage(before);
  console.log(`${name}: ${(((user + system) * 1000) / calls).toFixed(1)} ns a call`);
}
