/**
 * The flags with which `dsp explore` takes recorded traffic, and the plan that follows from them.
 */
import { Flags } from '@oclif/core';
import type { ConfiguredTraffic } from '../config/definitions/traffic.ts';
import { present } from '../core/data/present.ts';
import { usageError } from '../core/errors.ts';
import type { PlannedTraffic, TrafficSettings } from '../core/model/traffic.ts';
import { wholeNumberFlag } from './numbers.ts';

export const trafficFlags = {
  traffic: Flags.string({
    helpValue: 'traffic.har',
    summary: 'explore the requests of this HAR file instead of actions',
  }),
  origin: Flags.string({
    helpValue: 'URL',
    summary: "which of the file's origins is the service [the one with most writes]",
  }),
  port: Flags.string({
    helpValue: '3000',
    summary: "the port of COMMAND's BASE_URL, for tests with a fixed address [a free one]",
  }),
  openapi: Flags.string({
    helpValue: 'openapi.yaml',
    summary: 'list the operations of this file that the traffic lacks [one in the project]',
  }),
};

type TrafficFlags = Readonly<Record<keyof typeof trafficFlags, string | undefined>>;

/** Separates dsp's own arguments from the command after `--`. */
export function splitAtCommand(
  argv: readonly string[],
  what = 'a test command',
  example = 'npm run test:api',
): [own: string[], command?: string[]] {
  const end = argv.indexOf('--');
  if (end < 0) return [[...argv]];
  if (end === argv.length - 1)
    throw usageError(`${what} must follow --`, `for example -- ${example}`);
  return [argv.slice(0, end), argv.slice(end + 1)];
}

export const portFrom = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : wholeNumberFlag('--port', text, 1, 65_535, 3000);

export function trafficSettingsOf(flags: TrafficFlags, command?: string[]): TrafficSettings {
  const { traffic: file, origin, openapi } = flags;
  if (file !== undefined && command !== undefined)
    throw usageError(
      '--traffic and a test command are two sources of requests: give one',
      'dsp record -- COMMAND writes the file',
    );
  const port = portFrom(flags.port);
  return present({ file, command, origin, port, openapi });
}

/**
 * Undefined if the exploration is one of actions. Otherwise this reads the recording and the
 * OpenAPI file, so that a bad one is refused before the system starts.
 */
export async function plannedTrafficOf(
  given: TrafficSettings,
  configured: ConfiguredTraffic,
  selectsWorkload: boolean,
): Promise<PlannedTraffic | undefined> {
  const hasSource = ({ file, command }: TrafficSettings): boolean =>
    (file ?? command) !== undefined;
  const isByFlag = Object.keys(given).length > 0;
  if (selectsWorkload && isByFlag)
    throw usageError('--workload selects actions, so it cannot be combined with recorded traffic');
  if (!isByFlag && (selectsWorkload || !hasSource(configured.settings))) return undefined;

  const { chooseTraffic } = await import('../services/explore/run/traffic-choice.ts');
  const chosen = chooseTraffic(given, configured);
  if (chosen.kind === 'file')
    await (await import('../services/traffic/har/read-har.ts')).openHar(chosen.file, chosen);
  const { writingOperationsOf } = await import('./init/openapi/endpoints.ts');
  const api =
    given.openapi === undefined
      ? await writingOperationsOf(configured.folder, configured.settings.openapi)
      : await writingOperationsOf(process.cwd(), given.openapi);
  const operations = api?.operations.map(({ method, path }) => `${method} ${path}`);
  return { ...given, ...present({ operations }) };
}
