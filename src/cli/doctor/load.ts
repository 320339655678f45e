/** The `dsp doctor` check of whether the configuration's command can run here as the load. */
import { DspError } from '../../core/errors.ts';
import { requireClosedSandbox } from '../../runtimes/test-sandbox/closed-sandbox.ts';
import { commandsIn } from '../../sweep/commands/template.ts';
import type { DoctorResult } from './probe.ts';

export async function probeLoad(line: string): Promise<DoctorResult> {
  try {
    const names = commandsIn(line, false).map(({ name }) => name);
    requireClosedSandbox();
    return { status: 'ok', description: `${names.join(', ')} can run in a sandbox` };
  } catch (thrown) {
    if (!(thrown instanceof DspError)) throw thrown;
    const { message, hint } = thrown;
    return { status: 'warn', description: message, ...(hint && { remedy: hint }) };
  }
}
