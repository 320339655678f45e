/** Reads from the log of an etcd member whether it has used a variable. Its API does not say. */
import type { PassedSetting, SettingCheck } from '../core/model/read-back.ts';

/** The lines are those of `pkg/flags/flag.go` and `etcdmain/config.go`, from 3.4 to 3.7. */
export function checkEtcdVariable(
  node: string,
  { name }: PassedSetting,
  log: Iterable<string>,
): SettingCheck {
  if (!name.startsWith('ETCD_')) return { outcome: 'unknown' };
  const namesIt = new RegExp(String.raw`\b${RegExp.escape(name)}\b`);
  for (const line of log) {
    if (line.includes('environment variables will be ignored'))
      return { outcome: 'ignored', evidence: `${node} reads only its --config-file` };
    if (!namesIt.test(line)) continue;
    if (line.includes('unrecognized environment variable'))
      return { outcome: 'ignored', evidence: `${node} does not know the variable ${name}` };
    if (line.includes('recognized and used environment variable')) return { outcome: 'applied' };
  }
  return { outcome: 'unknown' };
}
