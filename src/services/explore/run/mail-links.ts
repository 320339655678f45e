/** Finds the links on which `dsp explore` reads mail, whose protocol the relay does not detect. */
import type { Link } from '../../../core/model/ids.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import { protocolOfUrl } from '../../../wire/protocols/registry.ts';
import type { ProtocolName } from '../../../core/model/exchange.ts';

/** Returns a function that names the protocol of a link to a mail server, by the role's `url`. */
export function mailLinks(deployment: Deployment): (link: Link) => ProtocolName | undefined {
  return ({ to }) => {
    const url = roleAt(deployment, to).url?.({ host: 'node.invalid', port: 1 });
    const protocol = protocolOfUrl(url ?? '');
    return protocol?.carriesMail ? protocol.name : undefined;
  };
}
