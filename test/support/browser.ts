/** A headless Chromium for tests: where `DSP_CHROMIUM` says, or where Debian puts it. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';
import { isAvailable } from './needs.ts';

const path = process.env['DSP_CHROMIUM'] ?? '/usr/bin/chromium';

export const hasBrowser = (): boolean =>
  isAvailable('chromium', existsSync(path) ? undefined : `${path} is missing; set DSP_CHROMIUM`);

/**
 * Its own sandbox needs rights that a container lacks; what it opens here is ours and loads
 * nothing.
 */
export const launchBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: path,
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--no-first-run',
    ],
  });
