/** Whether nodes can have separate networks here. */
import { noNetworks } from '../../src/runtimes/process/network/choice.ts';
import { isAvailable } from './needs.ts';

export const hasNetworks = isAvailable('networks', noNetworks());
