/** Makes the pending timers of a simulated host count as handles, which keep its program alive. */
import { AsyncResource } from 'node:async_hooks';
import { Handles } from './handles.ts';
import type { NodeJsHost } from './host.ts';

/**
 * Adds handle counting to a host. Each pending `after` is a handle. It calls back in its caller's
 * async context, unless it has an owner, which then supplies the context.
 */
export function withHandles(host: NodeJsHost): NodeJsHost & { readonly handles: Handles } {
  const handles = new Handles();
  return {
    ...host,
    handles,
    after(delayMs, callback, owner) {
      const context = owner === undefined ? new AsyncResource('Call') : undefined;
      const cancel = host.after(delayMs, () => {
        handles.close(cancel);
        if (context === undefined) callback();
        else context.runInAsyncScope(callback);
      });
      // The cancel function is unique to this timer, so it serves as the handle.
      handles.open(cancel, owner);
      return () => {
        handles.close(cancel);
        cancel();
      };
    },
  };
}
