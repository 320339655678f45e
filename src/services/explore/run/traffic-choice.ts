/**
 * Decides where an exploration's recorded traffic comes from. A flag overrides the configuration.
 */
import type { ConfiguredTraffic } from '../../../config/definitions/traffic.ts';
import { usageError } from '../../../core/errors.ts';
import type { PlannedTraffic, TrafficScript } from '../../../core/model/traffic.ts';
import { hasPlaceholder } from '../../../core/text/secret-placeholder.ts';
import { commandLine } from '../../../core/text/shell-quoting.ts';

export type ChosenTraffic =
  | { readonly kind: 'script'; readonly script: TrafficScript }
  | { readonly kind: 'file'; readonly file: string; readonly origin: string | undefined }
  | {
      readonly kind: 'command';
      readonly command: readonly string[];
      readonly folder: string;
      readonly port: number | undefined;
    };

/** Throws a usage error if there is no source, or only a command that must not be started. */
export function chooseTraffic(
  planned: PlannedTraffic,
  configured: ConfiguredTraffic,
): ChosenTraffic {
  if (planned.script !== undefined) return { kind: 'script', script: planned.script };
  if (planned.command !== undefined && planned.isUntrusted)
    throw usageError(
      'the recorded plan starts a test command: dsp does so only if you name it yourself',
      `if you trust it: npx dsp explore -- ${commandLine(planned.command)}`,
    );
  if (planned.command?.some(hasPlaceholder))
    throw usageError(
      `the test command has a placeholder instead of a secret: ${commandLine(planned.command)}`,
      'put the secret back; dsp hides it in the commands that it prints',
    );
  const isByFlag = (planned.command ?? planned.file) !== undefined;
  const { command, file } = isByFlag ? planned : configured.settings;
  const { port, origin } = { ...configured.settings, ...planned };
  if (command !== undefined)
    return { kind: 'command', command, folder: isByFlag ? process.cwd() : configured.folder, port };
  if (file !== undefined) return { kind: 'file', file, origin };
  throw usageError(
    'dsp explore has no traffic to explore',
    'dsp explore -- npm run test:api, or dsp record and then dsp explore --traffic traffic.har',
  );
}
