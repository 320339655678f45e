/** `localJob()`: the commands that set a `localCluster()` up once its members run. */
import { z } from 'zod';
import { checkDefinition, is, isCommand } from '../../config/definitions/check-definition.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { usageError } from '../../core/errors.ts';
import { fillInMark } from '../../core/seams/client-bug.ts';
import { fileMounts, type LocalOptions, pathOf, pathsSchema, withAlias } from './local-files.ts';
import { fillingLines, secretVariables } from './local-secrets.ts';

export interface LocalJob {
  /** Lines for the shell, which run in order. One that fails is repeated for 30 seconds. */
  readonly commands: readonly string[];
  /** The roles that must be ready first. */
  readonly dependsOn: readonly string[];
  /** Paths at which the commands find a private copy of a file or folder of the project [none]. */
  readonly files?: Readonly<Record<string, string>>;
}

/** A job that reaches the members of a `localCluster` at localhost: see docs/guides/roles.md. */
export function localJob(job: LocalJob, options: LocalOptions = {}): RoleDefinition {
  checkDefinition(jobSchema, 'localJob()', 'job', job);
  if (job.commands.some((line) => line.includes(fillInMark)))
    throw usageError(`the configuration is not finished: localJob() still has ${fillInMark}`);
  const folder = pathOf(options.folder ?? '.');
  const files = fileMounts('localJob()', job.files ?? {}, folder);
  return {
    job: true,
    dependsOn: job.dependsOn,
    workingFolder: folder,
    command: [
      'sh',
      '-c',
      fillingLines(job.files ?? {}, folder) + script,
      'set-up',
      ...job.commands,
    ],
    environment: () => ({
      ...options.environment,
      ...secretVariables(options.secrets ?? {}, folder),
      PROJECT_FOLDER: folder,
    }),
    mounts: () => withAlias(files, folder, options.folderAlias),
  };
}

const jobSchema = z.strictObject({
  commands: is('a list of command lines', isCommand),
  dependsOn: is('a list of roles', Array.isArray),
  files: pathsSchema,
});

/** Members that listen may have yet to elect a leader. */
const script = `for line do
  end=$(($(date +%s) + 30))
  until sh -c "$line" </dev/null; do
    [ "$(date +%s)" -lt $end ] || { printf 'failed for 30 s: %s\\n' "$line" >&2; exit 1; }
    sleep 1
  done
done`;
