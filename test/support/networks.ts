/** Whether nodes can have separate networks here. */
import { noNetworks } from '../../src/runtimes/network/namespaces/choice.ts';
import { isAvailable } from './needs.ts';

export const hasNetworks = isAvailable('networks', noNetworks());
