/** Matches requests with the operations of an OpenAPI file, and lists those that none has used. */

interface Operation {
  /** `PUT /orders/*`. */
  readonly name: string;
  readonly method: string;
  /** The path with `*` for each parameter. */
  readonly template: string;
  readonly pattern: RegExp;
  readonly literalLength: number;
}

const escaped = (text: string): string => text.replaceAll(/[^\w/]/g, String.raw`\$&`);

function operationOf(line: string): Operation {
  const [method = '', path = ''] = line.split(/ (.*)/s);
  const literals = path.replace(/(?<=.)\/$/, '').split(/\{[^{}]*\}/);
  const template = literals.join('*');
  // A file often leaves out the prefix under which its API is mounted.
  const pattern = new RegExp(
    `^((?:/api|/rest|/v\\d+)*?)${literals.map(escaped).join('[^/]+')}(/?)$`,
  );
  return {
    name: `${method} ${template}`,
    method,
    template,
    pattern,
    literalLength: literals.join('').length,
  };
}

export class OperationIndex {
  /** `/users/me` comes before `/users/{id}`. */
  readonly #operations: readonly Operation[];
  readonly #visited = new Set<string>();

  /** Each line is like `PUT /orders/{id}`. */
  constructor(lines: readonly string[]) {
    this.#operations = lines.map(operationOf).toSorted((a, b) => b.literalLength - a.literalLength);
  }

  /** Notes that the request's operation was used. Returns its path with `*` for the parameters. */
  visit(method: string, path: string): string | undefined {
    for (const operation of this.#operations) {
      const match = operation.method === method && operation.pattern.exec(path);
      if (!match) continue;
      this.#visited.add(operation.name);
      // `--only` separates names with these characters.
      return `${match[1]}${operation.template}${match[2]}`.replaceAll(/[+,]/g, '*');
    }
    return undefined;
  }

  get unvisited(): string[] {
    const names = this.#operations.map(({ name }) => name);
    return [...new Set(names).difference(this.#visited)].toSorted();
  }
}
