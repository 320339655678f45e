/**
 * Reads a system property from the log of a ZooKeeper server. It logs only some, such as
 * `maxBatchSize`, and by default refuses the commands that show its settings.
 */
import type { PassedSetting, SettingCheck } from '../../core/model/read-back.ts';
import { checkReported, loggedValue } from '../reported-setting.ts';

export function checkZooKeeperProperty(
  node: string,
  { name, value }: PassedSetting,
  log: Iterable<string>,
): SettingCheck {
  const property = /^D(zookeeper\..+)/.exec(name)?.[1];
  if (property === undefined) return { outcome: 'unknown' };
  // The JVM repeats its flags, with `-D`. They prove nothing, because `zoo.cfg` overrides them.
  const report = new RegExp(String.raw`(?<!\S)${RegExp.escape(property)} ?= ?(\S+)\s*$`);
  return checkReported(node, { name: property, value }, loggedValue(log, report));
}
