/** Runs services of the gallery with their bugs and their fixes, and counts the verdicts. */
import { execa } from 'execa';
import { commands, galleryFolder, tally, verdictOf, type Service } from './gallery.ts';
import { install, runCommand } from './run-pair.ts';

export interface Repeats {
  /** Runs of each service with its bug, and with its fix. */
  readonly runs: Readonly<Record<keyof typeof commands, number>>;
  /** Runs at a time. */
  readonly jobs: number;
}

const expected = { bug: 'invalid', fix: 'valid' } as const;

export async function runGallery(
  services: readonly Service[],
  { runs, jobs }: Repeats,
  say: (line: string) => void,
): Promise<{ rows: readonly (readonly string[])[]; passes: boolean }> {
  await install(galleryFolder);
  for (const { build, folder } of services)
    if (build !== undefined) await execa('sh', ['-c', build], { cwd: folder });
  const results = services.map((service) => ({
    service,
    verdicts: { bug: [] as string[], fix: [] as string[] },
  }));
  // Round by round, so that every service has had a run before any is repeated.
  const waiting = Array.from({ length: Math.max(runs.bug, runs.fix) }, (_, round) =>
    results.flatMap(({ service, verdicts }) =>
      (['bug', 'fix'] as const)
        .filter((side) => round < runs[side])
        .map((side) => ({ service, verdicts, side })),
    ),
  ).flat();
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const { service, verdicts, side } = next;
      const { seconds, output, ...run } = await runCommand(service.folder, commands[side]);
      const seen = verdictOf(run.seen, output);
      verdicts[side].push(seen);
      const surprise = seen === expected[side] ? '' : `, expected ${expected[side]}:\n${output}`;
      say(`${service.name}, ${side}: ${seen} after ${seconds} s${surprise}`);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, waiting.length) }, work));
  const tallies = results.map(({ service, verdicts }) => ({
    name: service.name,
    counts: tally(verdicts),
  }));
  const rows = tallies.map(({ name, counts: { found, valid, passes } }) => [
    name,
    `${found} of ${runs.bug}`,
    `${valid} of ${runs.fix}`,
    passes ? 'yes' : 'no',
  ]);
  return {
    rows: [['service', 'bug found', 'fix valid', 'as expected'], ...rows],
    passes: tallies.every(({ counts }) => counts.passes),
  };
}
