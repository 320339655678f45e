/** Asks every server that was given a setting whether it has applied it. */
import type { PassedSetting, SettingCheck } from '../core/model/read-back.ts';
import { askEach, clientServers } from './servers.ts';
import type { LoadedClient, Server } from './stock-client.ts';

const unknown: SettingCheck = { outcome: 'unknown' };

export async function checkSetting(
  client: LoadedClient,
  servers: readonly Server[],
  setting: PassedSetting,
  logOf: (node: string) => Iterable<string>,
): Promise<SettingCheck> {
  const never = new AbortController().signal;
  const checks = await askEach(clientServers(servers), never, async (server, lifetime) => {
    try {
      const context = { log: logOf(server.node), lifetime };
      return { check: (await client.checkSetting?.(server, setting, context)) ?? unknown };
    } catch {
      return { check: unknown };
    }
  });
  return combinedCheck(checks.map(({ check }) => check));
}

/** One server that ignores it decides. One that cannot say, such as a Sentinel, does not count. */
export function combinedCheck(checks: readonly SettingCheck[]): SettingCheck {
  const first = (wanted: SettingCheck['outcome']): SettingCheck | undefined =>
    checks.find(({ outcome }) => outcome === wanted);
  return first('ignored') ?? first('applied') ?? unknown;
}
