/** `mail()`: a ready-made role with an SMTP server that keeps every message and delivers none. */
import { readFileSync, realpathSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { RoleDefinition } from '../config/definitions/define-role.ts';
import { checkOptions, portOf } from './options.ts';

/** The options of the ready-made role `mail`. */
export interface MailOptions {
  /** The SMTP port [1025]. */
  readonly port?: number | undefined;
}

/** An SMTP server that accepts any login and message. `nodes.NAME.messages()` returns them. */
export function mail(options: MailOptions = {}): RoleDefinition {
  checkOptions('mail', options, ['port']);
  const client = portOf('mail', options.port ?? 1025);
  const messages = client === 8025 ? 8026 : 8025;
  const extension = extname(import.meta.url);
  const program = fileURLToPath(new URL(`./mail-main${extension}`, import.meta.url));
  const inContainer = `/dsp-mail/main.m${extension.slice(1)}`;
  return {
    mailSink: true,
    ports: { client, others: { messages } },
    probe: { greets: true, ask: 'NOOP\r\n' },
    faults: 'links',
    dataFolder: '/data',
    command: ({ runtime, listenHost, dataFolder }) => [
      ...(traitsOf(runtime).usesImages ? ['node', inContainer] : [process.execPath, program]),
      ...[listenHost, client, messages, dataFolder].map(String),
    ],
    container: () => ({
      files: {
        [inContainer]: program,
        ...Object.fromEntries(packageMounts(['smtp-server', 'postal-mime'], program)),
      },
    }),
    url: ({ host, port }) => `smtp://${host}:${port}`,
  };
}

/** The packages and their dependencies, wherever the package manager has put them. */
function packageMounts(names: readonly string[], importer: string): [string, string][] {
  return names.flatMap((name): [string, string][] => {
    const manifest = realpathSync(findPackageJSON(name, importer)!);
    const { dependencies = {} } = JSON.parse(readFileSync(manifest, 'utf8')) as {
      dependencies?: object;
    };
    return [
      [`/dsp-mail/node_modules/${name}`, dirname(manifest)],
      ...packageMounts(Object.keys(dependencies), manifest),
    ];
  });
}
