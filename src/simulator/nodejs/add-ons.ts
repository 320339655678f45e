/** Native add-ons of simulated programs. */
import { nativeAddOn } from './ending.ts';
import type { NodeJsHost } from './host.ts';

/** The exports of a `.node` file. */
export const loadAddOn = (_host: NodeJsHost, file: string): unknown => nativeAddOn(file);
