/**
 * The part of @platformatic/kafka that is used: single requests on single connections. Its producer
 * and consumer would retry, and connect to advertised addresses. Kafka 2.1 to 4 accept these
 * versions of the requests.
 */
import { importDriver } from '../user-package.ts';

export interface KafkaDriver {
  readonly Connection: new (clientId: string, options: object) => KafkaConnection;
  readonly metadataV7: Api<[topics: string[], createsTopics: boolean], Metadata>;
  readonly describeConfigsV2: Api<[resources: object[]], DescribedConfigs>;
  readonly createTopicsV3: Api<[topics: object[], timeoutMs: number, isDryRun: boolean], unknown>;
  readonly produceV7: Api<[acks: number, timeoutMs: number, messages: object[]], Produced>;
  /** From version 11 on, followers would serve a fetch too. */
  readonly fetchV10: Api<FetchArguments, Fetched>;
}

export const importKafka = (folder: string): Promise<KafkaDriver> =>
  importDriver<KafkaDriver>('kafka', folder, [
    'Connection',
    'metadataV7',
    'describeConfigsV2',
    'createTopicsV3',
    'produceV7',
    'fetchV10',
  ]);

export interface KafkaConnection {
  on(event: 'error', listener: () => void): void;
  connect(host: string, port: number): Promise<void>;
  isConnected(): boolean;
  close(): Promise<void>;
}

interface Api<Args extends unknown[], Response> {
  readonly api: { async(connection: KafkaConnection, ...args: Args): Promise<Response> };
}

interface Metadata {
  readonly clusterId: string;
  readonly brokers: readonly { readonly nodeId: number }[];
  readonly topics: readonly {
    readonly partitions: readonly { readonly leaderId: number; readonly leaderEpoch: number }[];
  }[];
}

interface DescribedConfigs {
  readonly results: readonly { readonly errorCode: number; readonly resourceName: string }[];
}

interface Produced {
  readonly responses: [{ readonly partitionResponses: [{ readonly baseOffset: bigint }] }];
}

type FetchArguments = [
  waitMsMax: number,
  bytesMin: number,
  bytesMax: number,
  isolationLevel: number,
  sessionId: number,
  sessionEpoch: number,
  topics: object[],
  forgottenTopics: object[],
];

interface Fetched {
  readonly responses: [
    { readonly partitions: [{ readonly highWatermark: bigint; readonly records?: Batch[] }] },
  ];
}

interface Batch {
  readonly firstOffset: bigint;
  readonly records: readonly {
    readonly offsetDelta: number;
    readonly key: Buffer;
    readonly value: Buffer;
  }[];
}

/** The name of the broker's error, such as `NOT_ENOUGH_REPLICAS`; undefined without a response. */
export const brokerErrorOf = (thrown: unknown): string | undefined =>
  (thrown as { errors?: { apiId?: string }[] }).errors?.[0]?.apiId;

/** The driver throws if any part of a response has an error. This returns the response anyway. */
export const despiteErrors = <Response>(request: Promise<Response>): Promise<Response> =>
  request.catch((thrown: unknown) => {
    const { response } = thrown as { response?: Response };
    if (response === undefined) throw thrown;
    return response;
  });
