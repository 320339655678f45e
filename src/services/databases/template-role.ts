/**
 * Implements `prepare` and `command` for a database role whose nodes start from a copy of a
 * template, a data folder that is initialised once and cached.
 */
import { join } from 'node:path';
import { harnessError } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type {
  PrepareContext,
  RuntimeName,
  ServerNode,
  SteppedServer,
} from '../../core/seams/role.ts';
import type { OptionValues } from '../../core/seams/system.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { initFiles } from './init-files.ts';
import { databaseSettingsOf, type DatabaseSettings, type SqlOptions } from './options.ts';

export interface PreparedTemplate {
  /** The path of the template. */
  readonly template: string;
  /** `PostgreSQL 15.14`. */
  readonly version: string;
  /** Starts the server on `dataFolder`, the node's copy of the template. */
  command(node: ServerNode, dataFolder: string): readonly string[];
}

/**
 * Extra time to start in a container, where the image initialises an empty disk and runs `init`.
 */
export const startPeriodMs = 60_000;

export interface Preparation extends PrepareContext {
  readonly settings: DatabaseSettings;
  /** The template is for the simulator, and must not contain the host's date. */
  readonly isSimulated: boolean;
}

/**
 * Returns those parts of a role's definition. `prepare` builds the template before a run, except
 * under Docker, where the image initialises itself. `stepped` says how the simulator runs the
 * server.
 */
export function fromTemplate(
  roleOptions: SqlOptions,
  stepped: Omit<SteppedServer, 'prepared'>,
  prepare: (preparation: Preparation) => Promise<PreparedTemplate>,
): Required<Pick<RoleDefinition, 'prepare' | 'command' | 'stepped'>> {
  // What was prepared, by runtime and settings. One definition serves a whole series of runs, whose
  // options may give different settings.
  const byKey = new Map<string, PreparedTemplate>();
  const keyOf = (runtime: RuntimeName, options: OptionValues): string =>
    JSON.stringify([runtime, databaseSettingsOf(roleOptions, options)]);
  const preparedFor = (runtime: RuntimeName, options: OptionValues): PreparedTemplate => {
    const prepared = byKey.get(keyOf(runtime, options));
    if (prepared === undefined) throw harnessError('a ready-made role was not prepared');
    return prepared;
  };
  return {
    stepped: { ...stepped, prepared: (options) => preparedFor('sim', options) },
    async prepare(context) {
      const { runtime, options } = context;
      // Called only to throw early if a path is wrong.
      initFiles(roleOptions.init);
      const settings = databaseSettingsOf(roleOptions, options);
      const { usesImages, isVirtual } = traitsOf(runtime);
      if (usesImages) return;
      const prepared = await prepare({ ...context, settings, isSimulated: isVirtual });
      byKey.set(keyOf(runtime, options), prepared);
    },
    command(node) {
      if (traitsOf(node.runtime).usesImages) return [];
      const prepared = preparedFor(node.runtime, node.options);
      // The simulator copies the template itself.
      if (traitsOf(node.runtime).isVirtual) return prepared.command(node, node.dataFolder);
      const copy = join(node.dataFolder, 'db');
      return ['sh', '-c', copyOnce, 'sh', prepared.template, copy, ...prepared.command(node, copy)];
    },
  };
}

/**
 * A script that copies the template ($1) to $2 unless that exists, and then runs the remaining
 * arguments. If `DSP_SNAPSHOT` names a saved data folder, it copies that instead.
 *
 * The node makes the copy itself, because its disk may be mounted late or emptied between starts.
 * The rename makes the copy atomic under a kill. The copy is synced only on FUSE, which serves the
 * disks that can lose power and drop unsynced data. Elsewhere a thousand fsyncs only cost time.
 */
const copyOnce = `set -e
template=\${DSP_SNAPSHOT:-$1} copy=$2
shift 2
if [ ! -d "$copy" ]; then
  case $(stat -f -c %T "\${copy%/*}") in fuse*) flush=sync ;; *) flush=true ;; esac
  rm -rf "$copy.new"
  cp -R --sparse=always "$template" "$copy.new"
  find "$copy.new" -exec $flush {} +
  mv "$copy.new" "$copy"
  $flush "\${copy%/*}"
fi
exec "$@"`;
