/** Checks the connection to a daemon at a TCP address, with the settings of Docker's client. */
import { readFileSync } from 'node:fs';
import type * as Https from 'node:https';
import { join } from 'node:path';
import { messageOf } from '../../core/errors.ts';

const responseMsMax = 20_000;

/** Why the daemon cannot be used; undefined if it can, or if `DOCKER_HOST` is not a TCP address. */
export async function tcpDaemonError(env: NodeJS.ProcessEnv): Promise<string | undefined> {
  const url = URL.parse(env['DOCKER_HOST'] ?? '');
  if (url === null || !['tcp:', 'http:', 'https:'].includes(url.protocol)) return undefined;
  const usesTls = env['DOCKER_TLS_VERIFY'] === '1' || url.port === '2376';
  const { get } = process.getBuiltinModule(usesTls ? 'node:https' : 'node:http') as typeof Https;
  const signal = AbortSignal.timeout(responseMsMax);
  try {
    const options = { ...(usesTls && certificatesIn(env['DOCKER_CERT_PATH'])), signal };
    const address = `${usesTls ? 'https' : 'http'}://${url.host}/_ping`;
    const status = await new Promise<number | undefined>((resolve, reject) => {
      get(address, { ...options, agent: false }, (response) =>
        resolve(response.resume().statusCode),
      ).on('error', reject);
    });
    return status === 200 ? undefined : `HTTP status ${status}`;
  } catch (error) {
    if (signal.aborted) return `no response within ${responseMsMax / 1000} s`;
    // Prefer OpenSSL's short `reason` to its long message. The error for a name with two addresses
    // has no message, only a code.
    const { reason, code } = error as { readonly reason?: string; readonly code?: string };
    return reason ?? (messageOf(error) || code);
  }
}

function certificatesIn(folder: string | undefined): object {
  if (!folder) return {};
  const [ca, cert, key] = ['ca', 'cert', 'key'].map((name) =>
    readFileSync(join(folder, `${name}.pem`)),
  );
  return { ca, cert, key };
}
