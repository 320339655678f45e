/** The process that carries datagrams in the host's network. It exits with its parent. */
import { serveParent } from '../../../core/host/rpc.ts';
import { DatagramProxy } from '../../../network/datagrams/proxy.ts';

serveParent(new DatagramProxy());
