/** Reads the queue's flags and variables, for coordinator and workers. It loads no Redis client. */
import { present } from '../../core/data/present.ts';
import { queueAddress, type QueueAddress } from '../../campaign/queue/address.ts';
import { lostSecondsMax } from '../../campaign/queue/messages.ts';
import { wholeNumberFlag } from '../numbers.ts';
import type { ParsedFlags } from '../select-pattern.ts';

export interface QueueSettings {
  readonly address: QueueAddress;
  readonly idleSeconds: number | undefined;
}

/**
 * Returns undefined if no queue is configured. It removes the variables from the environment,
 * because nodes inherit it and may write the password to their logs.
 */
export function takeQueueSettings(flags: ParsedFlags): QueueSettings | undefined {
  const values = flags as Readonly<Record<string, string | undefined>>;
  const { DSP_QUEUE: variable, DSP_QUEUE_PASSWORD: password } = process.env;
  delete process.env['DSP_QUEUE'];
  delete process.env['DSP_QUEUE_PASSWORD'];
  const url = values['queue'] ?? (variable || undefined);
  if (url === undefined) return undefined;
  const { 'queue-ca': ca, 'queue-cert': cert, 'queue-key': key, 'idle-seconds': idle } = values;
  return {
    address: queueAddress(url, password, present({ ca, cert, key })),
    idleSeconds:
      idle === undefined ? undefined : wholeNumberFlag('--idle-seconds', idle, 1, 1e6, 600),
  };
}

/** `--idle-seconds` and `--lost-seconds` of a coordinator, with their defaults. */
export function coordinatorLimits(
  flags: ParsedFlags,
  { idleSeconds = 600 }: QueueSettings,
): { readonly idleSeconds: number; readonly lostSeconds: number } {
  const lostText = (flags['lost-seconds'] as string | undefined) ?? '30';
  const lostSeconds = wholeNumberFlag('--lost-seconds', lostText, 1, lostSecondsMax, 30);
  return { idleSeconds, lostSeconds };
}
