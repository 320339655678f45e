/** An entry of the catalogue of products. */
import type { Promises } from '../model/promises.ts';
import type { StockClientName, StockClientSettings } from '../model/stock-clients.ts';

/** Whatever has documents of its own. */
export interface Documented {
  readonly title: string;
  /** A later entry replaces an earlier one for the same promise. */
  readonly promises?: readonly SourcedPromise[];
  /** Settings that make rare code common. None may weaken a promise. */
  readonly varied?: readonly SourcedSetting[];
}

export interface SourcedSetting {
  /** As the product names it. `dsp init` leaves out a setting that the project has set. */
  readonly name: string;
  readonly values: readonly string[];
  /** How a server gets it, as in a system's `varied`. */
  readonly pass: string;
  readonly source: string;
  /** The tag of every server's image must match. An unknown version has the tag `latest`. */
  readonly tags?: RegExp | undefined;
  /** Matches the settings of servers that would ignore it, or refuse it. */
  readonly unless?: RegExp | undefined;
}

export interface Product extends Documented {
  /** Where its servers are developed, as `owner/name`. */
  readonly repositories: readonly string[];
  /** The stock client that fits it, or else the kind of client that the user has to finish. */
  readonly client: StockClientName | 'http' | 'program';
  /** Patterns for the last part of an image's name, separated by spaces. */
  readonly images: string;
  /** Patterns for the names of its server programs. */
  readonly programs?: string;
  /** Variables that only its servers have, and none of its clients. */
  readonly variables?: RegExp;
  readonly port: number;
  /** Matches the programs and official images that take its `varied` flags. */
  readonly takesFlags?: RegExp;
  /** Matches the settings of servers that accept only TLS, which its client lacks. */
  readonly onlyTls?: RegExp;
  /** Finds another client port in a server's settings. */
  readonly portSetting?: RegExp;
  /** If the settings of some servers match, only those serve clients. */
  readonly frontEnd?: RegExp;
  /** Matches the settings of a server that clients cannot use. */
  readonly backEnd?: RegExp;
  /** The user that it has without any setting, if the stock client assumes another. */
  readonly user?: string;
  /** The shipped mapping for the log that it writes by default. */
  readonly logs?: string;
  /** Its kinds of server with known ports. */
  readonly servers?: Readonly<Record<string, ProductServer>>;
  readonly plainImages?: PlainImages;
  /** Its images on Docker Hub that have no publisher's prefix. */
  readonly officialImages?: readonly string[];
  /** Words for it in the schemes of URLs and in the names of variables, separated by spaces. */
  readonly addressWords?: string;
  /** The most privileged first, because the clients create their tables and topics. */
  readonly logins?: readonly Login[];
  /** Its settings also have the logins with which members connect to each other. */
  readonly hasPeerLogins?: true;
  /** A setting without which its client cannot work. */
  readonly requires?: {
    readonly setting: RegExp;
    readonly problem: string;
    readonly remedy: string;
  };
  readonly standalone?: Standalone;
  readonly stock?: StockServer;
  /** The comments in its `.conf` files, if they do not begin at a `#` after white space. */
  readonly confComments?: 'hash-lines' | 'hash-or-slashes';
  /** The first that matches is taken. */
  readonly variants?: readonly Variant[];
}

/**
 * A fork, a compatible server or a replication manager. It has the product's ports and client, and
 * may share a cluster with it, as Dragonfly does with Redis Sentinel. It inherits no promise.
 */
export interface Variant extends Documented, Partial<Pick<Product, 'images' | 'programs'>> {
  /** A setting that only it has. */
  readonly setting?: RegExp;
}

export interface SourcedPromise {
  /** Has one field. */
  readonly promise: Promises;
  /** The page of the product's documents that says so. */
  readonly source: string;
  /** It applies only if the settings of some member match. */
  readonly when?: RegExp;
  /** It applies only if the settings of every server match, as a setting that adds safety must. */
  readonly whenAll?: RegExp;
  /** It applies only if the tag of some server's image matches. */
  readonly whenTag?: RegExp;
  /** Replaces `promise`, if a setting gives its value. */
  readonly fromSettings?: (settings: string) => Promises | undefined;
  /** What the promise depends on, as a sentence for the configuration. */
  readonly remark?: string;
  /** `test/e2e/products.test.ts` holds a real server to it. */
  readonly isTested?: true;
}

export interface ProductServer {
  /** Matches the name of its image, or of its program. */
  readonly name: RegExp;
  /** Its client port, if that is not the product's. */
  readonly client?: number;
  /** Matches the name of a setting with another client port. */
  readonly movedBy?: RegExp;
  readonly isMovedOnlyByFlags?: true;
  /** Where its members reach each other by default. */
  readonly peers?: readonly number[];
}

/** Images that start one server at the product's port, by the last part of their names. */
export interface PlainImages {
  readonly names: readonly string[];
  /** The protocol in which dsp can test whether the server responds. */
  readonly probe?:
    | 'etcd'
    | 'kafka'
    | 'mongodb'
    | 'mysql'
    | 'nats'
    | 'postgresql'
    | 'rabbitmq'
    | 'redis'
    | 'zookeeper';
  /** Where the image stores its data. */
  readonly dataFolder?: string;
}

/** Patterns for the text before each setting's value. A login counts if its secret is found. */
export type Login = Partial<Record<keyof StockClientSettings, string>>;

/** Its image holds one program and no start script, so the installed program can stand in. */
interface Standalone {
  readonly program: string;
  readonly debianPackage: string;
  /** The options that name its data folder, without dashes. The first is the one that dsp sets. */
  readonly dataOptions: readonly string[];
  /** An option that it needs in order to keep data. */
  readonly required?: RegExp;
}

/** A server for which dsp has an example. */
export interface StockServer {
  /** Its place in lists, and among the servers that a project uses. */
  readonly rank: number;
  readonly title: string;
  /** Its folder in `examples/`. */
  readonly example: string;
  /** The last part of an image's name, without tag; `--server` takes these names too. */
  readonly images: readonly string[];
  readonly drivers: readonly string[];
  /** How to install it. */
  readonly install: string;
}

/** The source of a pattern for the text before the value of a setting called `port`. */
export const beforePort = String.raw`(?:--|^\s*|-c |["'])port["']?\s*[= :]\s*`;
