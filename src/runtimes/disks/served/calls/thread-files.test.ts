import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { readThreadFile } from './thread-files.ts';

test.runIf(process.platform === 'linux')(
  'a file follows exec, and is empty after exit',
  async () => {
    const child = spawn('sh', ['-c', 'echo; read line; exec cat']);
    onTestFinished(() => void child.kill());
    const name = (): string => readThreadFile(child.pid!, 'comm');
    await once(child.stdout, 'data');
    expect(name()).toBe('sh\n');
    child.stdin.write('for sh\nfor cat\n');
    await once(child.stdout, 'data');
    expect(name()).toBe('cat\n');
    child.stdin.end();
    await once(child, 'exit');
    expect(name()).toBe('');
  },
);
