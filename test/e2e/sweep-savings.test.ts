/** What a sweep of real nodes leaves out: the proxies of most steps, and waits that time out. */
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { type Entry, isClient, nemesisProcess } from '../../src/core/history/entry.ts';
import { nsPerMs } from '../../src/core/time.ts';
import { noNetworks } from '../../src/runtimes/network/namespaces/available.ts';
import { readHistory } from '../../src/store/read-history.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { freshFolder, launcher } from '../support/dsp.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';

const hasNetworks = isAvailable('networks', noNetworks(3));
const hasEtcd = hasProgram('etcd', 'etcd');
const raft = 'bench/verdicts/programs/raft';
const store = 'test/fixtures/parallel';

interface Swept {
  readonly verdict: VerdictFile;
  readonly history: readonly Entry[];
}

async function sweep(project: string, flags: string, status: number): Promise<Swept> {
  const out = freshFolder();
  const { exitCode, stdout, stderr } = await execa(
    process.execPath,
    [launcher, ...`sweep ${flags} --seed 1 --out ${out}`.split(' ')],
    { cwd: project, reject: false },
  );
  expect(exitCode, stderr + stdout).toBe(status);
  const folder = join(out, 'latest');
  return { verdict: readVerdict(folder), history: [...readHistory(folder).entries] };
}

const named = (history: readonly Entry[], name: string): Entry[] =>
  history.filter(({ f }) => f === name);

/** The durations of the writes that began and succeeded during the first fault of a nemesis. */
function writeMsDuring(history: readonly Entry[], family: string): number[] {
  const [, started, stop] = history.filter(({ process }) => process === nemesisProcess(family));
  const writes = history
    .slice(started!.index, stop!.index)
    .filter(({ process, f }) => isClient(process) && f === 'write');
  return writes.flatMap((entry, index) => {
    const invoked = writes.slice(0, index).findLast(({ process }) => process === entry.process);
    return entry.type === 'ok' && invoked ? (entry.timeNs - invoked.timeNs) / nsPerMs : [];
  });
}

describe.runIf(hasNetworks)('forwarded links', { timeout: 300_000 }, () => {
  test('only the step that needs the proxies gets them, and its delay meets all traffic', async () => {
    const { history } = await sweep(raft, '--only slow-link:peers,partition:leader-alone', 0);
    const rerouted = named(history, 'sweep-rerouted');
    expect(rerouted).toHaveLength(1);
    const step = named(history.slice(0, rerouted[0]!.index), 'sweep-step').at(-1)!;
    expect(step.value).toMatchObject({ id: 'slow-link:peers' });
    const durations = writeMsDuring(history, 'slow-link');
    expect(durations.length).toBeGreaterThan(0);
    // Each message is delayed by at least this much, and a write needs a majority.
    expect(Math.min(...durations)).toBeGreaterThan(50);
  });

  // A member reads its peers' messages from streams that it has opened, and sends nothing on them.
  test.runIf(hasEtcd)(
    'a cut ends the streams of etcd, so a lone leader removes nobody',
    { tags: 'full' },
    async () => {
      const { history } = await sweep(
        '.',
        '--system etcd --nodes 3 --only member-change:leader',
        0,
      );
      const restarts = history.filter(
        ({ process, type, f }) =>
          process === nemesisProcess('kill') && f === 'stop' && type !== 'invoke',
      );
      expect(new Set(restarts.map(({ type }) => type))).toEqual(new Set(['ok']));
    },
  );

  test('sweep.forward-links=false resets no connection', { tags: 'full' }, async () => {
    const flags = '--only slow-link:peers --option sweep.forward-links=false';
    const { history } = await sweep(raft, flags, 0);
    expect(named(history, 'sweep-rerouted')).toEqual([]);
  });
});

describe('a node that does not come back', { timeout: 300_000 }, () => {
  test('is not waited for if it has crashed', async () => {
    const flags = '--only kill-again:all --option habit=throws-at-restart';
    const { verdict, history } = await sweep(store, flags, 1);
    expect(verdict.summary).toContain('cannot read the journal');
    expect(named(history, 'recover')).toEqual([]);
  });

  test('is not blamed if the time limit ends the wait', { tags: 'full' }, async () => {
    const flags = '--only kill:all --option habit=hangs-at-restart --time-limit 10';
    const { verdict, history } = await sweep(store, flags, 2);
    expect(verdict.sweep!.at(-1)).toMatchObject({ id: 'kill:all', outcome: 'cut-off' });
    expect(named(history, 'recover')).toEqual([]);
  });
});
