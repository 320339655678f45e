/** Reads a setting of a Redis server back. */
import type { PassedSetting, SettingCheck } from '../../core/model/read-back.ts';
import type { StockClientSettings } from '../../core/model/stock-clients.ts';
import { checkReported } from '../reported-setting.ts';
import type { Server } from '../stock-client.ts';
import { openRedis } from './connection.ts';

/** Rejects for a Sentinel, which has no `CONFIG`. */
export async function checkRedisSetting(
  server: Server,
  setting: PassedSetting,
  login: StockClientSettings,
  lifetime: AbortSignal,
): Promise<SettingCheck> {
  const { send } = await openRedis(server, login, lifetime);
  const [, reported] = (await send('CONFIG', 'GET', setting.name)) as readonly string[];
  return checkReported(server.node, setting, reported);
}
