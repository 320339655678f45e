/** `dsp maelstrom`: the exercises of Gossip Glomers, faults beyond Maelstrom's, and mistakes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, isolatedFolder, nothingLeft, runningWith } from '../support/dsp.ts';

const full = { tags: 'full' };

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const fixtures = join(import.meta.dirname, '../fixtures/maelstrom');
const node = join(fixtures, 'node.mjs');
const beginner = join(fixtures, 'beginner.mjs');

const maelstrom = (flags: string, words = '', action = 'test', seed = 1) =>
  dsp(`maelstrom ${action} --out ${folder} --seed ${seed} ${flags} -- ${words}`.trim(), {
    DSP_SHRINK: 'false',
  });

async function verdictOf(
  workload: string,
  flags: string,
  mode = '',
  seed = 1,
): Promise<VerdictFile> {
  const { stdout, stderr } = await maelstrom(
    `-w ${workload} --bin ${node} --json ${flags}`,
    `${workload} ${mode}`,
    'test',
    seed,
  );
  expect(stdout, stderr).toMatch(/^\{/);
  return JSON.parse(stdout) as VerdictFile;
}

/** The exercises' nodes and faults, with less load. */
describe('in the simulator', () => {
  const transactions = '--concurrency 2n --rate 200 --availability total --consistency-models';
  test.each([
    ['echo', '--node-count 1', 'buggy', 'wrong-echo'],
    [
      'unique-ids',
      '--node-count 3 --availability total --nemesis partition',
      'buggy',
      'duplicate-id',
    ],
    ['broadcast', '--node-count 5 --nemesis partition', 'buggy', 'lost-element'],
    [
      'broadcast',
      '--node-count 25 --latency 100 --latency-dist exponential --topology tree4',
      'forgetful',
      'lost-element',
    ],
    ['g-set', '--nemesis lost-message,slow-link,pause', 'buggy', 'lost-element'],
    ['g-counter', '--node-count 3 --nemesis duplicate-message', 'buggy', 'counter-too-high'],
    ['pn-counter', '--node-count 3 --rate 20 --nemesis partition', 'buggy', /^counter-too/],
    ['kafka', '--node-count 2 --concurrency 2n --rate 50', 'buggy', /record|offset/],
    ['kafka', '--node-count 1 --concurrency 2n --rate 50', 'ahead', 'offset-never-committed'],
    ['lin-kv', '--node-count 3 --concurrency 2n --rate 20', 'buggy', 'not-linearizable'],
    ['txn-list-append', '--node-count 2 --rate 50 --latency 5', 'buggy', /./],
    [
      'txn-rw-register',
      `--node-count 2 --nemesis partition ${transactions} read-committed`,
      'buggy',
      /./,
    ],
  ])(
    '%s %s passes a correct node, and fails one that is %s',
    async (workload, flags, mode, type) => {
      const all = `--runtime sim --time-limit 20 ${flags}`;
      expect(await verdictOf(workload, all)).toMatchObject({ verdict: 'valid' });
      const { verdict, findings } = await verdictOf(workload, all, mode);
      expect(verdict).toBe('invalid');
      expect(findings[0]!.type).toMatch(type);
    },
  );

  test('a kill loses what is only in memory, and keeps the data folder', full, async () => {
    const flags = '--runtime sim --node-count 1 --time-limit 20 --nemesis kill';
    expect(await verdictOf('broadcast', flags)).toMatchObject({ verdict: 'invalid' });
    expect(await verdictOf('broadcast', flags, 'durable')).toMatchObject({ verdict: 'valid' });
  });

  test(
    'a node that pauses is not totally available, and a stronger level fails a weak store',
    full,
    async () => {
      const paused = await verdictOf('echo', '--runtime sim --nemesis pause --availability total');
      expect(paused.summary).toMatch(/^only \d+ of \d+ operations succeeded, and all must/);
      const levels = '--consistency-models read-committed,serializable';
      // With some seeds, the reads show too little of the order of writes to prove the anomaly.
      const weak = await verdictOf(
        'txn-rw-register',
        `--runtime sim --time-limit 20 --rate 50 --nemesis partition ${levels}`,
        '',
        2,
      );
      expect(weak.summary).toContain('not serializable');
    },
  );

  test(
    'the figures count the messages between servers, and the time until all have a broadcast',
    { tags: 'full' },
    async () => {
      const { checks } = await verdictOf(
        'broadcast',
        '--runtime sim --node-count 3 --time-limit 10 --rate 100 --latency 200',
        'buggy',
      );
      const { figures } = checks.find(({ checker }) => checker === 'messages')!;
      const adds = checks.find(({ checker }) => checker === 'set-full')!.figures![
        'elementsStable'
      ]!;
      expect(figures).toMatchObject({ messagesBetweenServers: 2 * adds, messagesDropped: 0 });
      expect(figures!['stableMsMedian']).toBeGreaterThan(150);
      expect(figures!['stableMsMax']).toBeLessThanOrEqual(201);
    },
  );

  test(
    'a broadcast that never reaches all nodes has no stable latency',
    { tags: 'full' },
    async () => {
      const flags =
        '--runtime sim --time-limit 20 --nemesis partition --option sim.conditions=calm';
      const { checks, findings } = await verdictOf('broadcast', flags, 'buggy');
      expect(findings[0]!.story).toContainEqual(
        expect.stringMatching(/in [1-4] of the 5 final reads/),
      );
      const { figures } = checks.find(({ checker }) => checker === 'messages')!;
      expect(figures!['stableMsMax']).toBeLessThan(1000);
    },
  );

  test(
    "the manual's node fails, replays only if it is named, shrinks, and passes once fixed",
    { tags: 'full' },
    async () => {
      const page = readFileSync(
        join(import.meta.dirname, '../../docs/guides/maelstrom.md'),
        'utf8',
      );
      const [, program = ''] = /```js\n([^]*?)```/.exec(page) ?? [];
      const bin = join(folder, 'broadcast.js');
      const flags = `-w broadcast --bin ${bin} --time-limit 20 --rate 10 --nemesis partition --runtime sim`;
      writeFileSync(bin, program);
      expect((await maelstrom(`${flags} --check-determinism --no-shrink`)).stdout).toMatch(
        /^invalid[^]*byte for byte/,
      );
      expect(readFileSync(join(folder, 'latest/report.html'), 'utf8')).toMatch(
        /dsp shrink \S+ --bin \S+broadcast\.js/,
      );
      const refused = await dsp(`replay latest --out ${folder}`);
      expect(refused).toMatchObject({
        exitCode: 64,
        stderr: expect.stringContaining(`--bin ${bin}`),
      });
      expect((await dsp(`replay latest --out ${folder} --bin ${bin}`)).exitCode).toBe(1);
      const shrunk = await dsp(`shrink latest --out ${folder} --bin ${bin}`);
      expect(shrunk.stdout).toMatch(/\b\d operations?\b/);
      const [, repeat = ''] = /repeat +npx dsp (.*)/.exec(shrunk.stdout) ?? [];
      expect((await dsp(`${repeat} --out ${folder}`)).exitCode).toBe(1);
      const other = await dsp(`${repeat.replace(bin, beginner)} --out ${folder}`);
      expect(other.stderr).toContain(`the run was recorded with --bin ${bin}, not ${beginner}`);
      writeFileSync(bin, program.replace('// setInterval', 'setInterval'));
      const { stdout, exitCode } = await maelstrom(`${flags} --seeds 4`, '', 'campaign');
      expect(exitCode, stdout).toBe(0);
    },
  );
});

describe('as processes', { tags: 'full' }, () => {
  test('a lost broadcast has a diagram of the messages, and no process is left', async () => {
    const flags =
      '--node-count 3 --time-limit 4 --rate 50 --nemesis partition,pause,kill --nemesis-interval 1';
    const judged = verdictOf('broadcast', flags, 'buggy');
    const record = await runningWith(folder, 3);
    expect(await judged).toMatchObject({ verdict: 'invalid' });
    await nothingLeft(record);
    expect(readFileSync(join(folder, 'latest/messages.jsonl'), 'utf8')).toMatch(
      /"arrivedNs":null,"from":"n\d","to":"n\d","kind":"gossip"/,
    );
  });

  test('a store on lin-kv passes, and the logs show its messages', async () => {
    const { exitCode, stderr } = await maelstrom(
      `-w lin-kv --bin ${node} --nodes n1,n2 --time-limit 2 --rate 50 --log-net-send`,
      'lin-kv',
    );
    expect(exitCode, stderr).toBe(0);
    expect(stderr).toContain('send {"src":"lin-kv","dest":"n2"');
  });

  const echo = '-w echo --node-count 1 --time-limit 2';

  test.each([
    ['log', 'n0 wrote Starting node on stdout: expected a message as one JSON object'],
    [
      'no-in-reply-to',
      /n0 wrote \{.*"echo_ok".*\} on stdout: expected the number 1 as in_reply_to/,
    ],
    [
      'wrong-field',
      /"message":"Please echo \d+"\}\} on stdout: expected echo_ok to have the field echo/,
    ],
    ['wrong-type', 'expected the type "echo_ok" or "error" in a response to echo'],
    ['no-src', 'expected src to be "n0", the node_id of its init'],
    [
      'no-line-break',
      /n0 did not respond to \{.*"type":"init".*\} within 10 s: expected init_ok[^]*flush/,
    ],
    ['ends', /n0 exited during startup: exit code 0\s+a node must read stdin/],
    ['crash-at-once', /n0 exited before any operation succeeded: .*TypeError: not serializable/],
  ])('the mistake "%s" gets a sentence and no verdict', async (mistake, sentence) => {
    const { exitCode, stderr } = await maelstrom(`${echo} --bin ${beginner}`, mistake);
    expect(stderr).toMatch(sentence);
    expect(exitCode).toBe(69);
  });

  test('a script without #! is named as such', async () => {
    writeFileSync(join(folder, 'node.py'), 'print("a")\n', { mode: 0o755 });
    const { exitCode, stderr } = await maelstrom(`${echo} --bin ${folder}/node.py`);
    expect(stderr).toContain('node.py has no #! line');
    expect(exitCode).toBe(69);
  });

  test('a crash under load is a verdict, with its line', async () => {
    const flags = `--system maelstrom --nodes 1 --time-limit 1 --recovery-bound-seconds 1 --operation-timeout-ms 500`;
    writeFileSync(join(folder, 'crash'), `#!/bin/sh\nexec ${beginner} crash\n`, { mode: 0o755 });
    const { exitCode, stdout, stderr } = await dsp(
      `test --out ${folder} ${flags} --option bin=${folder}/crash --option log-stderr`,
    );
    expect(stdout).toContain('out of range');
    expect(stderr).toContain('n0: Error: out of range');
    expect(exitCode).toBe(1);
  });

  test.each([
    ['--bin ./missing', 69, '--bin ./missing does not exist'],
    [`--bin ${join(fixtures, 'messaging.mjs')}`, 69, /is not executable[^]*chmod \+x/],
    ['--bin /bin/cat --runtime sim', 64, 'is not a program for Node.js'],
    ['', 64, '--bin is missing'],
    [`--bin ${node} --latency-dist normal`, 64, 'latency-dist: normal is not known'],
  ])('%s is refused', async (flags, status, sentence) => {
    const { exitCode, stderr } = await maelstrom(`${echo} ${flags}`.trim());
    expect(stderr).toMatch(sentence);
    expect(exitCode).toBe(status);
  });
});
