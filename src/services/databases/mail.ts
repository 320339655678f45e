/** `mail()`: a ready-made role with an SMTP server that keeps every message and delivers none. */
import { readFileSync, realpathSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { checkRoleOptions, validatedPort } from './options.ts';

/** The options of the ready-made role `mail`. */
export interface MailOptions {
  /** The SMTP port [1025]. */
  readonly port?: number | undefined;
}

/** An SMTP server that accepts any login and message. `nodes.NAME.messages()` returns them. */
export function mail(options: MailOptions = {}): RoleDefinition {
  checkRoleOptions('mail', options, ['port']);
  const smtpPort = validatedPort('mail', options.port ?? 1025);
  const messagesPort = smtpPort === 8025 ? 8026 : 8025;
  // The server is `mail-main`, as .ts or .js like this file. In a container it is mounted as .mts
  // or .mjs, which makes it an ES module without a package.json.
  const extension = extname(import.meta.url);
  const program = fileURLToPath(new URL(`./mail-main${extension}`, import.meta.url));
  const inContainer = `/dsp-mail/main.m${extension.slice(1)}`;
  return {
    mailSink: true,
    ports: { client: smtpPort, others: { messages: messagesPort } },
    probe: { greets: true, ask: 'NOOP\r\n' },
    faults: 'links',
    dataFolder: '/data',
    command: ({ runtime, listenHost, dataFolder }) => [
      ...(traitsOf(runtime).usesImages ? ['node', inContainer] : [process.execPath, program]),
      ...[listenHost, smtpPort, messagesPort, dataFolder].map(String),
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

/**
 * Returns the mounts, as pairs of container path and host path, for the packages and all their
 * dependencies, wherever the package manager has put them.
 */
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
