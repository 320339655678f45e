/**
 * `dsp init`: writes a first `dsp.config.ts`, either for the project's server from what its files
 * reveal, or for a well-known database from the bundled example.
 */
import { isatty } from 'node:tty';
import { Args, Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import type { ClientCandidate } from '../init/compose-system.ts';
import { print, printMessage } from '../output.ts';
import { packageFolder } from '../package-folder.ts';
import { textTableLines } from '../table.ts';
import { exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class Init extends DspCommand {
  static override summary = summaries.init;
  static override description =
    'Looks at package.json, .env, Dockerfile and Compose file for name, command, image, ports and environment, at the tests for traffic to record, and at the OpenAPI file for the actions of a service; runs nothing, ' +
    'and never writes over a file that is there. On a terminal it asks which service clients use, if that is in doubt. What it cannot find is marked FILL IN. Where there is only a stock database, such as ' +
    'PostgreSQL, Redis or Kafka, it copies an example that runs as it is, as a sweep. Beside a package.json without "type": "module" the file is called dsp.config.mts.';
  static override examples = ['dsp init', 'dsp init ../my-kv', 'dsp init --server mongodb'];
  static override args = {
    folder: Args.string({ description: 'where the server is [.]', ignoreStdin: true }),
  };
  static override flags = {
    server: Flags.string({
      summary: 'the stock database to test, whatever the folder has',
      helpValue: 'mongodb',
    }),
    openapi: Flags.string({
      summary: 'the OpenAPI or Swagger file of the service [found by its name]',
      helpValue: 'api.yaml',
      exclusive: ['server'],
    }),
    ci: Flags.option({
      options: ['github', 'gitlab'] as const,
      summary: 'also write a CI job that runs dsp and keeps its reports',
      helpValue: 'github',
    })(),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Init);
    const { reservedSystemNames } = await import('../../run/plan/definitions.ts');
    const { clientCandidatesIn: candidatesIn, init, initWithCi } = await import('../init/init.ts');
    const { folder = '.' } = args;
    const { server, openapi } = flags;
    const mayAsk = isatty(0) && isatty(2) && !process.env['CI'] && server === undefined;
    // If it is unclear which service the clients should call, ask the user on a terminal.
    const candidates = mayAsk ? candidatesIn(folder, reservedSystemNames, { openapi }) : [];
    const chosenService = candidates.length > 1 ? await ask(candidates) : undefined;
    const initArguments = [
      folder,
      server,
      reservedSystemNames,
      packageFolder,
      { openapi, clients: chosenService },
    ] as const;
    const { written, rows } =
      flags.ci === undefined ? init(...initArguments) : initWithCi(flags.ci, ...initArguments);
    for (const path of written) print(`wrote ${path}`);
    print(textTableLines(rows, '  '));
    return exitStatus.valid;
  }
}

async function ask(candidates: readonly ClientCandidate[]): Promise<string | undefined> {
  const { createInterface } = await import('node:readline');
  const { askForClients } = await import('../init/ask.ts');
  using lines = createInterface({ input: process.stdin, terminal: false });
  return await askForClients(candidates, lines, printMessage);
}
