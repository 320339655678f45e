/** Chooses the paths of the files that `dsp init --ci` writes. */
import { existsSync, realpathSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { runSync } from '../../core/host/processes.ts';
import { gitlabFile } from './gitlab-files.ts';
import { foldersUp, readProjectFile } from './project-files.ts';
import { type CiService, jobName } from './workflow-text.ts';
import { alreadyExists } from './write-config.ts';

export interface Workflow {
  readonly service: CiService;
  /** The root of the git repository, or the tested folder if it is not in one. */
  readonly root: string;
  /** The tested folder and the new files, relative to `root`. Only GitLab gets the script. */
  readonly folder: string;
  readonly files: Readonly<Record<'gate' | 'nightly' | 'script', string>>;
  /** The new files in that order, as they are shown to the user. */
  readonly paths: readonly string[];
}

/**
 * Throws a usage error if the folder already has a job. An existing GitLab pipeline gets a separate
 * file to include.
 */
export function newWorkflow(testedFolder: string, service: CiService): Workflow {
  const real = existsSync(testedFolder) ? realpathSync(testedFolder) : resolve(testedFolder);
  const root = foldersUp(real).find((each) => existsSync(join(each, '.git'))) ?? real;
  const folder = relative(root, real);
  const base = baseFor(service, root, folder);
  const isMainFile = service === 'gitlab' && isFreeOrHas(join(root, gitlabFile), jobName(folder));
  // No folder's own file has a second dot in its name.
  const files = {
    gate: isMainFile ? gitlabFile : `${base}.yml`,
    nightly: `${base}.nightly.yml`,
    script: `${base}.nightly.sh`,
  };
  const paths = [files.gate, files.nightly, ...(service === 'gitlab' ? [files.script] : [])].map(
    (file) => (folder === '' ? join(testedFolder, file) : relative('.', join(root, file))),
  );
  const existing = paths.find((each) => existsSync(each));
  if (existing !== undefined) throw alreadyExists(existing, 'it has a job for dsp');
  if (service === 'gitlab')
    for (const file of [gitlabFile, `${base}.yml`]) refuseSharedSchedule(root, file, folder);
  return { service, root, folder, files, paths };
}

/** The path without extension of the files that have the folder's jobs, or an unused one. */
function baseFor(service: CiService, root: string, folder: string): string {
  const stem = ['dsp', ...(folder.match(/\w+/g) ?? [])].join('-');
  const first = `${service === 'github' ? '.github/workflows' : '.gitlab'}/${stem}`;
  if (folder === '') return first;
  // Number the name if it is taken, as the folders `a/b` and `a-b` have the same stem. `dsp` is
  // reserved for the root's jobs.
  const qualifies = (base: string): boolean =>
    !base.endsWith('/dsp') &&
    isFreeOrHas(join(root, `${base}.yml`), jobName(folder)) &&
    isFreeOrHas(join(root, `${base}.nightly.yml`), jobName(folder, 'dsp-nightly'));
  let base = first;
  for (let copy = 2; !qualifies(base); copy++) base = `${first}-${copy}`;
  return base;
}

function isFreeOrHas(path: string, name: string): boolean {
  const text = readProjectFile(path);
  return text === undefined || hasJob(text, name);
}

/** As its `name` on GitHub, or as a key on GitLab. */
const hasJob = (text: string, name: string): boolean =>
  text
    .split(/\r?\n/)
    .some((line) => line.trimEnd() === `name: ${name}` || line.startsWith(`${name}:`));

/**
 * A nightly job in the project's own pipeline means that a schedule starts that pipeline. The file
 * may be all that keeps it from deploying, so it is not replaced until its removal is committed.
 */
function refuseSharedSchedule(root: string, file: string, folder: string): void {
  const committed = runSync('git', ['cat-file', 'blob', `HEAD:${file}`], {
    cwd: root,
  });
  if (committed.exitCode !== 0 || !hasJob(committed.stdout, jobName(folder, 'dsp-nightly'))) return;
  throw usageError(
    `the committed ${file} has a nightly job, whose schedule would start your own jobs without it`,
    "delete that pipeline schedule on GitLab, commit the removal of dsp's jobs, and repeat this command",
  );
}
