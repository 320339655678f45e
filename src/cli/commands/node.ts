/** `dsp node`: runs a script on dsp's Node, for projects whose own cannot import `dsp-harness`. */
import { DspCommand } from '../command.ts';
import { summaries } from './summaries.ts';

export class RunOnNode extends DspCommand {
  static override summary = summaries.node;
  static override description =
    'Code that imports dsp-harness needs Node 26. All arguments go to Node. PATH stays as it is, so your servers keep their own.';
  static override usage = 'node SCRIPT [ARGUMENTS...]';
  static override examples = ['dsp node node_modules/vitest/vitest.mjs run regression.test.ts'];
  static override strict = false;

  override run(): Promise<number> {
    return process.execve!(process.execPath, [process.execPath, ...this.argv], process.env);
  }
}
