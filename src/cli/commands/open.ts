/**
 * `dsp open`: renders a run's report and opens it in the browser; without a terminal it only prints
 * the path.
 */
import { DspCommand } from '../command.ts';
import { print } from '../output.ts';
import { namedRun } from '../results-folder.ts';
import { outFlag, runArgument } from '../run-argument.ts';
import { environmentError, exitStatus } from '../../core/errors.ts';
import { summaries } from './summaries.ts';

export class Open extends DspCommand {
  static override summary = summaries.open;
  static override examples = ['dsp open', 'dsp open 42'];
  static override args = { run: runArgument };
  static override flags = { out: outFlag };

  override async run(): Promise<number> {
    const { args, flags } = await this.parse(Open);
    const { renderReport } = await import('../../report/render.ts');
    const path = await renderReport(await namedRun(args.run, flags));
    print(path);
    if (process.stdout.isTTY) await openInBrowser(path);
    return exitStatus.valid;
  }
}

const opener = process.platform === 'darwin' ? 'open' : 'xdg-open';

async function openInBrowser(path: string): Promise<void> {
  const { execa } = await import('execa');
  const { failed } = await execa(opener, [path], { reject: false, stdio: 'ignore' });
  if (failed) throw environmentError(`${opener} could not open ${path}`, 'open it by hand');
}
