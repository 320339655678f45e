/** Whether nodes can have separate networks here. */
import {
  noContainerNetworks,
  noNetworks,
} from '../../src/runtimes/network/namespaces/available.ts';
import { isAvailable } from './needs.ts';

export const hasNetworks = isAvailable('networks', noNetworks());

export const hasContainerNetworks = isAvailable('networks', noContainerNetworks());
