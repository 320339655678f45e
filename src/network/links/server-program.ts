/**
 * Selects the program that serves the links: the real Toxiproxy if it is found or required,
 * otherwise the embedded one.
 */
import { delimiter, extname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import which from 'which';
import { environmentError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { hash32 } from '../../core/random.ts';

export interface ServerProgram {
  readonly kind: 'real' | 'embedded';
  readonly file: string;
  arguments(host: string, port: number, seed: string): readonly string[];
}

/** The values of `--toxiproxy` besides a path. */
export const toxiproxyChoices = ['auto', 'embedded'] as const;

/** Older servers do not respond to `GET /version` with valid JSON. */
export const versionHint = 'Toxiproxy 2.7 or newer is needed; --toxiproxy embedded needs none';

const realName = 'toxiproxy-server';
const responseMsMax = 10_000;

/** Throws an environment error (exit 69) if a required server is missing, or is another program. */
export async function serverProgram(choice: string): Promise<ServerProgram> {
  if (choice === 'embedded') return embeddedProgram;
  if (choice !== 'auto') return realProgram(await findRequired(choice), `--toxiproxy ${choice}`);
  const found = await findProgram(realName);
  return found === undefined ? embeddedProgram : realProgram(found, found);
}

/**
 * The embedded server's entry point. It has this module's extension, so that it is found both in
 * the sources and in the build.
 */
const embeddedMain = new URL(`../toxiproxy/main${extname(import.meta.url)}`, import.meta.url);

const embeddedProgram: ServerProgram = {
  kind: 'embedded',
  file: process.execPath,
  arguments: (host, port, seed) => [
    fileURLToPath(embeddedMain),
    '--exit-with-stdin',
    ...flags('--', { host, port, seed }),
  ],
};

/**
 * Checks that `file` is a Toxiproxy server, and describes how to start it. `label` names it in
 * errors. The seed is hashed, because the real server takes a number. (Version 2.12 accepts a seed,
 * but draws from another source.)
 */
async function realProgram(file: string, label: string): Promise<ServerProgram> {
  await mustBeToxiproxy(file, label);
  return {
    kind: 'real',
    file,
    arguments: (host, port, seed) => flags('-', { host, port, seed: hash32(seed) }),
  };
}

const flags = (dashes: string, values: Readonly<Record<string, string | number>>): string[] =>
  Object.entries(values).flatMap(([flag, value]) => [dashes + flag, String(value)]);

async function findRequired(choice: string): Promise<string> {
  const found = (await findProgram(resolve(choice))) ?? (await findProgram(choice));
  if (found !== undefined) return found;
  throw environmentError(
    `--toxiproxy ${choice}: no such program`,
    nearestHint(choice, [...toxiproxyChoices, 'the path of a toxiproxy-server']),
  );
}

async function mustBeToxiproxy(file: string, label: string): Promise<void> {
  const { stdout, failed } = await execa(file, ['-version'], {
    stdin: 'ignore',
    timeout: responseMsMax,
    maxBuffer: 100_000,
    reject: false,
  });
  const [, oldVersion] = /^toxiproxy-server version v?(2\.[0-6]\.\d+)/.exec(stdout) ?? [];
  if (oldVersion !== undefined)
    throw environmentError(`${label} is Toxiproxy ${oldVersion}, which is too old`, versionHint);
  if (!failed && stdout.startsWith(`${realName} version `)) return;
  throw environmentError(
    `${label} is not a Toxiproxy server: it does not respond to -version as Toxiproxy does`,
    versionHint,
  );
}

async function findProgram(name: string): Promise<string | undefined> {
  // An empty entry would stand for the working folder.
  const path = (process.env['PATH'] ?? '').split(delimiter).filter(Boolean).join(delimiter);
  return (await which(name, { path, nothrow: true })) ?? undefined;
}
