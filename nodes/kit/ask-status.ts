/** Asks a node for its status, such as its role, over a new connection that is then closed. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeStatus } from '../../src/core/seams/system.ts';
import { statusFrame, type StatusReply } from '../sdk/wire.ts';
import type { ClientEnv } from './node-connection.ts';

/** Rejects if the node has not responded after `timeoutMs`. `nodeName` is used in the error. */
export function askStatus(
  env: ClientEnv,
  nodeName: string,
  timeoutMs: number,
): Promise<NodeStatus> {
  return new Promise((resolve, reject) => {
    const end = (settle: () => void): void => {
      cancelTimeout();
      connection.close();
      settle();
    };
    const failed = (why: string): void =>
      end(() =>
        reject(new SessionError('not-connected', `${nodeName} returned no status: ${why}`)),
      );
    const cancelTimeout = env.after(timeoutMs, () => failed(`no answer in ${timeoutMs} ms`));
    const connection = env.dial({
      opened: () => void connection.send(statusFrame),
      frame(frame) {
        if (frame.kind !== 'status-answer') return;
        end(() => resolve((frame as StatusReply).status));
      },
      closed: failed,
    });
  });
}
