/** Finds services that Docker keeps apart, and that would meet on the one network of a run. */
import { namesPortOf } from '../../project/kinship.ts';
import { areApart } from '../../project/network.ts';
import type { Service } from '../../project/service.ts';
import type { ReachCheck } from './obstacle.ts';

/**
 * Only clusters are refused. A front end that is kept from the database does not call it, even if a
 * shared env file has the address.
 */
export const checkCommonNetwork: ReachCheck = (service, { services, peersOf }) => {
  if (peersOf(service).length === 0) return undefined;
  const needed = services.filter(
    (other) =>
      peersOf(service).includes(other) ||
      (peersOf(other).length > 0 && namesPortOf(service, other)),
  );
  const other = needed.find((each) => areApart(service.network, each.network));
  // Of the two, the one that names its networks has a line to show.
  if (other === undefined || (isOnDefault(service) && peersOf(service).includes(other)))
    return undefined;
  return {
    at: ['networks'],
    problem: `${service.name} and ${other.name} share no network, and dsp puts all nodes on one`,
    hint: 'give them a common network; --nemesis partition then separates them',
  };
};

const isOnDefault = ({ network }: Service): boolean => network.names.join() === 'default';
