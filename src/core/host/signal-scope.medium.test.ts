import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { signalScopeOf, whyNoSignalScope } from './signal-scope.ts';

const kernels = {
  'this kernel': [],
  'a kernel without Landlock': ['perl', 'test/fixtures/sandbox/without-landlock.pl'],
};

describe.runIf(isAvailable('signal-scope', whyNoSignalScope())).each(Object.entries(kernels))(
  'on %s, a scoped program',
  (_, kernel) => {
    async function inScope(script: string) {
      const command = ['bash', '-c', script];
      const { prefix } = signalScopeOf({ command, workingFolder: '.', environment: process.env });
      const [file, ...args] = [...kernel, ...prefix, ...command];
      return execa(file!, args, { reject: false, detached: true });
    }

    test.each(['kill $decoy', 'kill -- -$decoy', 'kill -KILL $decoy'])(
      'fails at %s',
      async (line) => {
        const decoy = execa('sleep', ['60'], { reject: false, detached: true });
        const { stderr } = await inScope(`LC_ALL=C decoy=${decoy.pid}; ${line}`);
        decoy.kill('SIGINT');
        expect(stderr).toContain('Operation not permitted');
        expect((await decoy).signal).toBe('SIGINT');
      },
    );

    test.each([
      ['its child', 'sleep 60 & kill $!; wait $!', { exitCode: 143 }],
      ['itself', 'kill $$', { signal: 'SIGTERM' }],
      ['its group', 'kill -- -$$', { signal: 'SIGTERM' }],
    ])('ends %s', async (_title, script, end) => {
      expect(await inScope(script)).toMatchObject(end);
    });
  },
);
