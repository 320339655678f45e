/** Small servers whose way to store data is right or wrong on ext4 get that verdict. */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { firstViolation } from '../support/find-bug.ts';
import { hasProgram } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';

describe.runIf(canServeDisks() && hasProgram('perl', 'perl'))(
  'a server on a disk with faults',
  () => {
    let out: string;
    beforeEach(() => void (out = freshFolder()));
    afterEach(() => rmSync(out, { recursive: true, force: true }));

    async function run(
      nemesis: string,
      habit: string,
      seconds: number,
      seed = 1,
    ): Promise<VerdictFile> {
      const config = '--config test/fixtures/configs/disk-habits.config.ts';
      const rhythm = `--rate 20 --calm-seconds 0.5 --fault-seconds 0.5 --time-limit ${seconds}`;
      const flags = `--nemesis ${nemesis} --option habit=${habit} --seed ${seed}`;
      const { stdout } = await dsp(`test ${config} --out ${out} --json ${rhythm} ${flags}`);
      return JSON.parse(stdout) as VerdictFile;
    }

    test.each([
      ['power-loss', 'rename-and-overwrite', 10],
      ['disk-full', 'sparse', 5],
    ])('loses additions under %s with the habit %s', async (nemesis, habit, seconds) => {
      const verdict = await firstViolation((seed) => run(nemesis, habit, seconds, seed));
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      expect(verdict.findings[0]?.type).toBe('lost-element');
    });

    test('loses additions at a crash point, and the story names it', async () => {
      const nemesis = 'crash-point --option crash-point.at=before-write:sets';
      const verdict = await run(`${nemesis} --option crash-point.crash=kill`, 'empty-and-write', 3);
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      expect(verdict.findings[0]!.story!.join(' ')).toContain('kill of n1 before a write to sets');
    });

    test.each([
      ['crash-point', 'rename-and-sync-folder'],
      ['power-loss', 'rename-and-sync-folder'],
      ['power-loss', 'syncfs'],
      ['disk-full', 'reserved'],
    ])('loses nothing under %s with the habit %s', async (nemesis, habit) => {
      const verdict = await run(nemesis, habit, 5);
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    });
  },
);
