/** `dsp toxiproxy`: the embedded Toxiproxy in the foreground. */
import { once } from 'node:events';
import { Flags } from '@oclif/core';
import { DspCommand } from '../command.ts';
import { wholeNumberFlag } from '../numbers.ts';
import { print } from '../output.ts';
import { exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

const portDefault = '8474';

export class Toxiproxy extends DspCommand {
  static override summary = summaries.toxiproxy;
  static override description =
    "The same HTTP API and toxics as Shopify's server; docs/reference/networks.md lists the differences.";
  static override examples = ['dsp toxiproxy', 'dsp toxiproxy --port 0 --seed 42'];
  static override flags = {
    host: Flags.string({ helpValue: 'localhost', summary: 'address of the API [localhost]' }),
    port: Flags.string({
      helpValue: portDefault,
      summary: `port of the API, 0 for any free one [${portDefault}]`,
    }),
    seed: Flags.string({ helpValue: '1', summary: 'seed for jitter and toxicity [1]' }),
  };

  override async run(): Promise<number> {
    const { flags } = await this.parse(Toxiproxy);
    const { logTo } = await import('../../network/toxiproxy/log.ts');
    const { serveEmbedded } = await import('../../network/toxiproxy/serve.ts');
    const ended = Promise.race(['SIGINT', 'SIGTERM', 'SIGHUP'].map((name) => once(process, name)));
    await using server = await serveEmbedded({
      host: flags.host ?? 'localhost',
      port: wholeNumberFlag('--port', flags.port ?? portDefault, 0, 65_535, Number(portDefault)),
      seed: flags.seed ?? '1',
      token: process.env['TOXIPROXY_AUTH_TOKEN'],
      log: logTo(process.stderr),
    });
    print(`http://${server.address.host}:${server.address.port}`);
    await ended;
    return exitStatus.valid;
  }
}
