/**
 * The entry point of the courier, a helper container that mounts a volume of each node and reads
 * the nodes' traces and assertions for dsp's main process (`courier.ts`). It serves `CourierApi` as
 * JSON lines on standard input and output.
 */
import { createInterface } from 'node:readline';
import { invoke, type RpcRequest } from '../../core/host/rpc.ts';
import { courierService, volumesMount } from './courier-service.ts';

const service = courierService(volumesMount);

for await (const line of createInterface(process.stdin)) {
  const result = await invoke(service, JSON.parse(line) as RpcRequest);
  process.stdout.write(`${JSON.stringify(result ?? null)}\n`);
}
process.exit();
