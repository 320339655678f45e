/** The gallery in `examples/services`: each service has a planted bug and its fix. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';

export interface Service {
  readonly name: string;
  readonly folder: URL;
  /** Programs that must be on PATH. */
  readonly needs: readonly string[];
  /** The shell command that builds it. Absent for Node.js, the only kind that can be simulated. */
  readonly build: string | undefined;
}

export const galleryFolder = new URL('../../examples/services/', import.meta.url);

export const commands = { bug: 'npx dsp test', fix: 'npx dsp test --option fixed=true' } as const;

const programsOfImages = { postgres: 'initdb', redis: 'redis-server|valkey-server' };

const toolchains = [
  {
    file: 'requirements.txt',
    programs: ['python3'],
    build: 'python3 -m venv .venv && .venv/bin/pip install -r requirements.txt',
  },
  { file: 'go.mod', programs: ['go'], build: 'CGO_ENABLED=0 go build -o server' },
  {
    file: 'pom.xml',
    programs: ['javac', 'mvn'],
    build: 'mvn compile dependency:copy-dependencies',
  },
];

export const readGallery = (): readonly Service[] =>
  readdirSync(galleryFolder)
    .toSorted()
    .filter((name) => existsSync(new URL(`${name}/dsp.config.ts`, galleryFolder)))
    .map((name) => {
      const folder = new URL(`${name}/`, galleryFolder);
      const compose = readFileSync(new URL('compose.yaml', folder), 'utf8');
      const needs = Object.entries(programsOfImages)
        .filter(([image]) => compose.includes(`image: ${image}`))
        .map(([, program]) => program);
      const toolchain = toolchains.find(({ file }) => existsSync(new URL(file, folder)));
      needs.push(...(toolchain?.programs ?? []));
      return { name, folder, needs, build: toolchain?.build };
    });

/** Every planted bug breaks safety: a service that crashed or stalled has not shown its bug. */
export const verdictOf = (seen: string, output: string): string =>
  seen === 'invalid' && !/^invalid \(safety\)/m.test(output) ? 'invalid for another reason' : seen;

/** The verdicts of a service's runs with its bug, and with its fix. */
export type Verdicts = Readonly<Record<keyof typeof commands, readonly string[]>>;

/**
 * Faults strike at random, so one run in ten may miss a bug. A fix must always be `valid`, and a
 * run that ends without a verdict, or with another violation, is never accepted.
 */
export function tally({ bug, fix }: Verdicts): { found: number; valid: number; passes: boolean } {
  const found = bug.filter((seen) => seen === 'invalid').length;
  const valid = fix.filter((seen) => seen === 'valid').length;
  const allJudged = bug.every((seen) => ['invalid', 'valid', 'unknown'].includes(seen));
  return {
    found,
    valid,
    passes: allJudged && found * 10 >= bug.length * 9 && valid === fix.length,
  };
}
