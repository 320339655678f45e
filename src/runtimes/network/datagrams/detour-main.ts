/** The process in the hub that holds back or drops packets; see `detour.ts`. */
import { serveParent } from '../../../core/host/rpc.ts';
import { seededRandom } from '../../../core/random.ts';
import { hostClock } from '../../../core/time.ts';
import { DatagramShaper } from '../../../network/datagrams/shaper.ts';
import { bindSocket } from '../../../network/datagrams/socket.ts';
import type { DetourApi } from './detour.ts';

/** Offsets in a frame: 8 bytes of VXLAN (RFC 7348), 14 of Ethernet, and then the IP packet. */
const offsets = { sourceMacEnd: 19, packet: 22, sourceAddress: 34, destinationAddress: 38 };
const loopback = '127.0.0.1';

let shaper: DatagramShaper;

const addressIn = (frame: Buffer, offset: number): string =>
  frame.subarray(offset, offset + 4).join('.');

serveParent({
  async open(seed, devicePort, nodeAt) {
    shaper = new DatagramShaper(hostClock, seededRandom(seed).fork('datagrams'));
    const socket = await bindSocket({ host: loopback, port: 0 });
    socket.on('message', (frame) => {
      // The device takes a frame from its own MAC address for a loop, and drops it.
      frame[offsets.sourceMacEnd]! ^= 1;
      const sendBack = (): void => socket.send(frame, devicePort, loopback);
      const from = nodeAt[addressIn(frame, offsets.sourceAddress)];
      const to = nodeAt[addressIn(frame, offsets.destinationAddress)];
      if (from === undefined || to === undefined) sendBack();
      else shaper.pass({ from, to }, frame.length - offsets.packet, sendBack);
    });
    return socket.address().port;
  },
  install: (pair, fault) => shaper.install(pair, fault),
  heal: (kinds, pair) => shaper.heal(kinds, pair),
} satisfies DetourApi);
