/** The `application.json` of each folder in `examples/applications`: its install and its cases. */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';

const text = z.string().min(1);
/** Exact, and safe as part of a folder's name. */
const version = z.string().regex(/^\d+\.\d[\w.+-]*$/, 'expected an exact version');

const applicationCase = z
  .strictObject({
    version,
    /** What follows `dsp`, separated by spaces. No shell reads it. */
    arguments: text,
    /** A case with a finding and exit status 0 expects a warning. */
    exitStatus: z.int().min(0),
    /** Text that dsp must print. Absent if dsp found nothing. */
    finding: text.optional(),
    /** `requests` and `outcome` are cells of the track record, in Markdown. */
    requests: text,
    outcome: text,
    report: z.url().optional(),
    /** A release that must exit with 0 and without the finding. */
    fixedVersion: version.optional(),
    /** Recorded by `--write`. */
    seconds: z.int().min(0).optional(),
  })
  .refine(
    ({ finding, exitStatus, fixedVersion }) =>
      finding !== undefined || (exitStatus === 0 && fixedVersion === undefined),
    { error: 'a case that fails or has a fixed version needs a finding', path: ['finding'] },
  );

const manifest = z.strictObject({
  title: text,
  /** Programs that the host must have; `a|b` accepts either. */
  needs: z.array(text),
  /** Shell commands that install release `$VERSION` into a copy of the folder. */
  install: z.array(text).min(1),
  cases: z.array(applicationCase).min(1),
});

export type Case = z.infer<typeof applicationCase>;
export type Manifest = z.infer<typeof manifest>;

export interface Application extends Manifest {
  readonly name: string;
  readonly folder: string;
}

export const manifestFile = 'application.json';

export const applicationsFolder = fileURLToPath(
  new URL('../../examples/applications', import.meta.url),
);

export const readApplications = (): readonly Application[] =>
  globSync(`*/${manifestFile}`, { cwd: applicationsFolder })
    .map((file) => dirname(file))
    .toSorted()
    .map(readApplication);

export function parseManifest(json: string, file: string): Manifest {
  const { data, error } = manifest.safeParse(JSON.parse(json));
  if (error === undefined) return data;
  throw new Error(`${file}: ${z.prettifyError(error)}`);
}

function readApplication(name: string): Application {
  const folder = join(applicationsFolder, name);
  const file = join(folder, manifestFile);
  return { name, folder, ...parseManifest(readFileSync(file, 'utf8'), file) };
}
