import { expect, test } from 'vitest';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { groupState } from '../../runtimes/supervisor/group.ts';
import { sandboxSpec } from '../../runtimes/test-sandbox/sandbox.fixture.ts';
import { openTestSandbox } from '../../runtimes/test-sandbox/sandbox.ts';
import { openRecorder, type RecorderOptions } from './recorder.ts';
import { localService } from './service.fixture.ts';
import { runTestCommand, type TestCommandOptions } from './test-command.ts';

const node = (code: string): string[] => [process.execPath, '-e', code];
const request = 'await fetch(process.env.BASE_URL)';
const idle = 'setInterval(() => {}, 1000)';

async function run(
  command: readonly string[],
  options: Partial<TestCommandOptions> = {},
  record: RecorderOptions['record'] = async (forward) => void (await forward()),
): Promise<number> {
  using service = await localService((_, response) => void response.end());
  const { signal } = new AbortController();
  await using recorder = await openRecorder({ upstream: service.address, signal, record });
  using folder = scratchFolder();
  const address = { host: '127.0.0.1', port: Number(new URL(recorder.url).port) };
  const spec = sandboxSpec({ runFolder: folder.path, recorder: address });
  await using sandbox = await openTestSandbox(spec, 'auto');
  await runTestCommand(command, { recorder, sandbox, folder: folder.path, signal, ...options });
  return recorder.requestCount;
}

test('a command gets its variables, and its output is passed on', async () => {
  const lines: string[] = [];
  const code = `${request}; process.stdout.write(process.env.A + '\\n' + process.env.CYPRESS_BASE_URL)`;
  const options = { environment: { A: 'b' }, onOutput: (line: string) => void lines.push(line) };
  expect(await run(node(code), options)).toBe(1);
  expect(lines).toEqual(['b', expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/)]);
});

test.each([
  [['no-such-tests'], /no-such-tests was not found$/, undefined],
  [['npm test'], /npm test was not found$/, /without a shell/],
  [['sh', '-c', 'echo one; echo two; exit 3'], /exit status 3 before it sent/, /one ⏎ two$/],
  [node(`${request}; process.exit(1)`), /failed with exit status 1$/, undefined],
  [['sh', '-c', 'kill -9 $$'], /was ended by SIGKILL/, undefined],
  [['true'], /true sent no HTTP request to BASE_URL$/, /in process.*dsp record.*--port/],
  [node("await fetch(process.env.BASE_URL + '/a.css')"), /no request that can be/, /assets \(1\)/],
])('%j is a usage error', async (command, message, hint) => {
  await expect(run(command)).rejects.toMatchObject({
    code: 'usage',
    message: expect.stringMatching(message),
    hint: hint && expect.stringMatching(hint),
  });
});

test('a child that outlives the command and ignores SIGTERM is killed', async () => {
  let child = 0;
  const script = `trap '' TERM; sleep 600 & echo $!; "$0" -e '${request}'`;
  await run(['sh', '-c', script, process.execPath], { onOutput: (line) => (child = Number(line)) });
  expect(child).toBeGreaterThan(1);
  expect(groupState(child)).toBe('gone');
});

test('an abort ends the command, and is the error', async () => {
  const stop = new AbortController();
  let pid = 0;
  const onOutput = (line: string): void => {
    pid = Number(line);
    stop.abort(new Error('stopped'));
  };
  const command = node(`console.log(String(process.pid)); ${idle}`);
  await expect(run(command, { signal: stop.signal, onOutput })).rejects.toThrow('stopped');
  expect(groupState(pid)).toBe('gone');
});

test('an error of record ends the command, and is the error', async () => {
  const record = () => Promise.reject(new Error('no database'));
  await expect(run(node(`${request}; ${idle}`), {}, record)).rejects.toThrow('no database');
});
