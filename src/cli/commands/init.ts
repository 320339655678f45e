/**
 * `dsp init`: writes a first `dsp.config.ts`, for a server of the user's own from what can be found
 * out about it, or for a stock database from its example.
 */
import { Args, Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { print } from '../output.ts';
import { packageFolder } from '../package-folder.ts';
import { table } from '../table.ts';
import { exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class Init extends DspCommand {
  static override summary = summaries.init;
  static override description =
    'Looks at package.json, .env, Dockerfile and Compose file for name, command, image, ports and environment, and at the OpenAPI file for the actions of a service; asks nothing, runs nothing, ' +
    'and never writes over a file that is there. What it cannot find is marked FILL IN. Where there is only a stock database, such as ' +
    'PostgreSQL, Redis or Kafka, it copies an example that runs as it is. Beside a package.json without "type": "module" the file is called dsp.config.mts.';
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
      summary: 'also write a CI job that keeps report and JUnit file',
      helpValue: 'github',
    })(),
  };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Init);
    const { reservedSystemNames } = await import('../../run/plan/definitions.ts');
    const { init, initWithCi } = await import('../init/init.ts');
    const asked = [
      args.folder ?? '.',
      flags.server,
      reservedSystemNames,
      packageFolder,
      flags.openapi,
    ] as const;
    const { written, rows } =
      flags.ci === undefined ? init(...asked) : initWithCi(flags.ci, ...asked);
    for (const path of written) print(`wrote ${path}`);
    print(table(rows, '  '));
    return exitStatus.valid;
  }
}
