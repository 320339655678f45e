import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { VirtualTime } from '../clock/virtual-time.ts';
import { clientsHostIn } from './clients.ts';

test('a configuration can await random bytes, although virtual time has not begun', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-clients-'));
  const file = join(folder.path, 'dsp.config.mjs');
  writeFileSync(
    file,
    `import { randomBytes } from 'node:crypto';
    export const salt = await new Promise((resolve) => randomBytes(8, (_, bytes) => resolve(bytes)));`,
  );
  const clients = clientsHostIn(new VirtualTime());
  using _ = clients.guard();
  expect(await clients.load(file)).toHaveProperty('salt.length', 8);
});
