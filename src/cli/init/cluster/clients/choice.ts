/** Chooses the client of a cluster: a stock client, or one that the user finishes. */
import { usageError } from '../../../../core/errors.ts';
import { type StockClientName, stockClients } from '../../../../core/model/stock-clients.ts';
import { nearestHint } from '../../../../core/text/nearest.ts';
import type { InitRow } from '../../row.ts';
import { type Literal, printLiteral } from '../../typescript.ts';
import type { Draft, NodesDraft } from '../nodes-draft.ts';
import type { GrpcApi } from './grpc-api.ts';
import { grpcDraft } from './grpc.ts';
import { httpDraft } from './http.ts';
import { knownHttpDraft } from './known-http.ts';
import { programDraft } from './program.ts';

export type ClientKind = 'http' | 'grpc' | 'program' | StockClientName;

/** Validates the value of `--client`. */
export function clientKindNamed(name: string): ClientKind {
  const names = ['http', 'grpc', 'program', ...Object.keys(stockClients)];
  if (names.includes(name)) return name as ClientKind;
  throw usageError(`--client: there is no client "${name}"`, nearestHint(name, names));
}

/** The client that fits a known product. Servers that accept only TLS need one of the user's. */
export const knownClientOf = (nodes: NodesDraft): ClientKind | undefined =>
  hasOnlyTls(nodes) ? 'program' : (nodes.stockClient?.name ?? nodes.product?.client);

const hasOnlyTls = ({ product, settings = '' }: NodesDraft): boolean =>
  product?.onlyTls?.test(settings) === true;

const tlsRow: InitRow = ['warning', 'the servers accept only TLS', 'their stock client has none'];

export interface ClientDraft extends Draft {
  /** The npm packages that it needs, with their versions. */
  readonly packages?: Readonly<Record<string, string>>;
}

export function clientDraft(
  kind: ClientKind,
  nodes: NodesDraft,
  api: GrpcApi | undefined,
): ClientDraft {
  const { stockClient, product } = nodes;
  if (kind === 'http') return knownHttpDraft(product) ?? httpDraft;
  if (kind === 'grpc') return grpcDraft(api);
  if (kind === 'program')
    return {
      ...programDraft,
      rows: [...programDraft.rows, ...(hasOnlyTls(nodes) ? [tlsRow] : [])],
    };
  const { servers, packages, settings: accepted } = stockClients[kind];
  const settings = [...(stockClient?.settings ?? [])].filter(([name]) =>
    accepted.some((each) => each === name),
  );
  const value =
    settings.length === 0 ? kind : new Map<string, Literal>([['name', kind], ...settings]);
  return {
    lines: `stockClient: ${printLiteral(value)},`.split('\n'),
    imports: [],
    rows: [['client', kind, `the stock client for ${servers}`]],
    packages,
  };
}
