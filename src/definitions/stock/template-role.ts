/** `prepare` and `command` of a role whose nodes start from a copy of a template. */
import { join } from 'node:path';
import { harnessError } from '../../core/errors.ts';
import type { ServerNode } from '../../core/seams/role.ts';
import type { RoleDefinition } from '../define-role.ts';
import { initFiles } from './init-files.ts';
import { settingsOf, type Settings, type SqlOptions } from './options.ts';

export interface Prepared {
  readonly template: string;
  /** Starts the server on `dataFolder`, the node's copy of the template. */
  command(node: ServerNode, dataFolder: string): readonly string[];
}

/** In a container there is no template: the image initialises an empty disk and runs `init`. */
export const startPeriodMs = 60_000;

export function fromTemplate(
  given: SqlOptions,
  prepare: (settings: Settings, signal: AbortSignal) => Promise<Prepared>,
): Required<Pick<RoleDefinition, 'prepare' | 'command'>> {
  // One definition serves all runs of a campaign, whose options may give different settings.
  const bySettings = new Map<string, Prepared>();
  return {
    async prepare({ runtime, options, signal }) {
      initFiles(given.init);
      const settings = settingsOf(given, options);
      if (runtime === 'process')
        bySettings.set(JSON.stringify(settings), await prepare(settings, signal));
    },
    command(node) {
      if (node.runtime === 'docker') return [];
      const prepared = bySettings.get(JSON.stringify(settingsOf(given, node.options)));
      if (prepared === undefined) throw harnessError(`the role ${node.role} was not prepared`);
      const copy = join(node.dataFolder, 'db');
      return ['sh', '-c', copyOnce, 'sh', prepared.template, copy, ...prepared.command(node, copy)];
    },
  };
}

/**
 * The node copies the template itself, because its disk may be mounted late or emptied between
 * starts. The rename makes the copy atomic under a kill. A disk that can lose power is served
 * through FUSE and drops what was not synced; on other disks a thousand fsyncs only cost time.
 */
const copyOnce = `set -e
template=$1 copy=$2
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
