/** Runs the same sweep with an earlier version of dsp and with this one, in turn. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { SweepCost } from './sweep-cost.ts';

export type Version = 'old' | 'new';
type Measure = (name: string, version: Version, flags: readonly string[]) => Promise<SweepCost>;

/** The earlier version is given a job for each core, which is its best on an idle host. */
const contestsOn = (cores: number) =>
  [
    { name: 'one', figures: ['CPU s', 'peak MB'], old: ['--jobs=1'], new: ['--jobs=1'] },
    { name: 'many', figures: ['wall s'], old: [`--jobs=${cores}`], new: [] },
  ] as const;

/** `source` is a built checkout, or a commit of `repository`, which is then built in `folder`. */
export async function checkoutOf(
  source: string,
  repository: string,
  folder: string,
): Promise<string> {
  if (existsSync(join(source, 'dist'))) return resolve(source);
  const checkout = join(folder, 'checkout');
  await execa('git', ['clone', '--quiet', '--no-checkout', repository, checkout]);
  await execa('git', ['checkout', '--quiet', source], { cwd: checkout });
  await execa('npm', ['ci'], { cwd: checkout });
  return checkout;
}

/** Resolves with a line for each ratio of medians. */
export async function compareVersions(
  measure: Measure,
  { runs, cores }: Readonly<Record<'runs' | 'cores', number>>,
): Promise<string[]> {
  const lines: string[] = [];
  for (const contest of contestsOn(cores)) {
    const costs: Record<Version, SweepCost[]> = { old: [], new: [] };
    for (let run = 1; run <= runs; run++)
      for (const version of ['old', 'new'] as const)
        costs[version].push(
          await measure(`${contest.name}-${version}-${run}`, version, contest[version]),
        );
    for (const figure of contest.figures) {
      const medianOf = (version: Version): number =>
        costs[version].map((cost) => cost[figure]).toSorted((a, b) => a - b)[runs >> 1]!;
      const [old, current] = [medianOf('old'), medianOf('new')];
      const flags = `${contest.new.join(' ') || 'defaults'} against ${contest.old.join(' ')}`;
      const ratio = (current / old).toFixed(2);
      lines.push(`${figure}, ${flags}: ${current.toFixed(0)} / ${old.toFixed(0)} = ${ratio}`);
    }
  }
  return lines;
}
