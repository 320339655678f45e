/**
 * `dsp init`: writes a first `dsp.config.ts`, either for the project's server from what its files
 * reveal, or for a well-known database from the bundled example.
 */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { isatty } from 'node:tty';
import { Args, Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { projectKinds } from '../init/kind/evidence.ts';
import type { InitOptions } from '../init/survey.ts';
import { print, printMessage } from '../output.ts';
import { packageFolder } from '../package-folder.ts';
import { textTableLines } from '../table.ts';
import { splitAtCommand } from '../traffic-flags.ts';
import { exitStatus, usageError } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class Init extends DspCommand {
  static override summary = summaries.init;
  static override usage = 'init [FOLDER] [FLAGS] [-- SCRIPT]';
  static override description =
    'Looks at package.json, .env, Dockerfile, Compose file and Procfile for name, command, image, ports and environment, at the tests for traffic to record, and at the OpenAPI file for the actions of a service. ' +
    'Starts nothing but a SCRIPT that starts a cluster: that runs once in a sandbox, and its servers become the nodes. ' +
    'Never overwrites a file. If it is unclear whether the project is a service or a cluster, it asks on a terminal, and otherwise needs --kind. It also asks which service clients use. What it cannot find is marked FILL IN. A cluster gets a stock client, as for etcd, ' +
    'Redis or Kafka, or else a short one to finish, and guesses are marked GUESS. Beside a package.json without "type": "module" the file is called dsp.config.mts.';
  static override examples = [
    'dsp init',
    'dsp init ../my-kv',
    'dsp init -- ./dev-cluster.sh',
    'dsp init --kind cluster',
    'dsp init --load ./stress.sh --ci github',
    'dsp init --compose deploy/cluster.yml',
    'dsp init --server mongodb',
  ];
  static override args = {
    folder: Args.string({ description: 'where the server is [.]', ignoreStdin: true }),
  };
  static override flags = {
    kind: Flags.option({
      options: projectKinds,
      summary: 'a web application or a replicated system [what the files show]',
      helpValue: 'cluster',
      exclusive: ['server'],
    })(),
    server: Flags.string({
      summary: 'the stock database to test, whatever the folder has',
      helpValue: 'mongodb',
    }),
    openapi: Flags.string({
      summary: 'the OpenAPI or Swagger file of the service [found by its name]',
      helpValue: 'api.yaml',
      exclusive: ['server'],
    }),
    compose: Flags.string({
      summary: 'the Compose file to use [the likeliest one]',
      helpValue: 'cluster.yml',
      exclusive: ['server'],
    }),
    procfile: Flags.string({
      summary: 'the Procfile that starts the members of a cluster',
      helpValue: 'Procfile',
      exclusive: ['server', 'openapi', 'compose'],
    }),
    client: Flags.string({
      summary: 'draft a cluster with this client: http, grpc, program, or a stock client',
      helpValue: 'grpc',
      exclusive: ['server', 'openapi'],
    }),
    load: Flags.string({
      summary: 'draft a cluster whose load is this command line, in place of a client',
      helpValue: './stress.sh',
      exclusive: ['server', 'openapi'],
    }),
    ci: Flags.option({
      options: ['github', 'gitlab'] as const,
      summary:
        'also load the configuration, and write CI jobs for each pull request and every night',
      helpValue: 'github',
    })(),
  };

  override async run(): Promise<number> {
    const [argv, script] = splitAtCommand(this.argv, 'a script', './dev-cluster.sh');
    const { args, flags } = await this.parse(Init, argv);
    const { reservedSystemNames } = await import('../../run/plan/definitions.ts');
    const { hasConfig, init } = await import('../init/init.ts');
    const { folder = '.' } = args;
    const { kind, server, openapi, client, load } = flags;
    const compose = pathInProject(folder, '--compose', flags.compose);
    const procfile = pathInProject(folder, '--procfile', flags.procfile);
    const { observeForInit } = await import('../observe-script.ts');
    const outcome = script && (await observeForInit(script, folder, flags));
    if (typeof outcome === 'number') return outcome;
    await using observed = outcome;
    const { addEnvironment } = await import('../../redaction/current.ts');
    // All output hides the secrets that the redactor knows.
    addEnvironment([resolve(folder)]);
    const given = { kind, openapi, compose, procfile, client, load, observed };
    const mayAsk = !observed && isatty(0) && isatty(2) && !process.env['CI'];
    const options =
      mayAsk && server === undefined && !hasConfig(folder)
        ? await askOnTerminal(folder, reservedSystemNames, given)
        : given;
    const initArguments = [folder, server, reservedSystemNames, packageFolder, options] as const;
    const results =
      flags.ci === undefined
        ? [init(...initArguments)]
        : (await import('../init-with-ci.ts')).initWithCi(flags.ci, ...initArguments);
    for await (const { written, rows } of results) {
      for (const path of written) print(`wrote ${path}`);
      print(textTableLines(rows, '  '));
    }
    return exitStatus.valid;
  }
}

/** The flag's path may be relative to the working folder or to the project's. */
function pathInProject(folder: string, flag: string, path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  const found = [resolve(folder, path), resolve(path)].find((each) => existsSync(each));
  if (found === undefined) throw usageError(`${flag}: there is no file ${path}`);
  return relative(folder, found);
}

async function askOnTerminal(
  folder: string,
  reservedNames: readonly string[],
  options: InitOptions,
): Promise<InitOptions> {
  const { createInterface } = await import('node:readline');
  const { ask } = await import('../init/ask.ts');
  const { withAnswers } = await import('../init/questions.ts');
  using input = createInterface({ input: process.stdin, terminal: false });
  const lines = input[Symbol.asyncIterator]();
  return await withAnswers(folder, reservedNames, options, (question) =>
    ask(question, lines, printMessage),
  );
}
