/** Splits a Dockerfile into its instructions. `dockerfile.ts` works out what they do. */
import { createRequire } from 'node:module';
import type * as DockerfileAst from 'dockerfile-ast';

export interface DockerfileInstruction {
  /** In upper case. */
  readonly keyword: string;
  /** Such as `--from=build`. */
  readonly flags: readonly string[];
  /** The rest of the instruction as one line, with its quotes and variables. */
  readonly operands: string;
}

/** Loaded on first use, because most configurations name no Dockerfile. */
const library = (): typeof DockerfileAst =>
  createRequire(import.meta.url)('dockerfile-ast') as typeof DockerfileAst;

/** Leaves out instructions without operands, and copies of heredocs, which have no source file. */
export function instructionsIn(text: string): DockerfileInstruction[] {
  const { DockerfileParser, ModifiableInstruction } = library();
  return DockerfileParser.parse(text)
    .getInstructions()
    .map((instruction) => ({
      keyword: instruction.getKeyword(),
      flags:
        instruction instanceof ModifiableInstruction
          ? instruction.getFlags().map((flag) => flag.toString())
          : [],
      // `getArgumentsContent` joins lines too, but drops an escape such as `\;` at the end of one.
      operands: (instruction.getRawArgumentsContent() ?? '').replaceAll(continuation, ''),
    }))
    .filter(({ operands }) => operands !== '' && !operands.startsWith('<<'));
}

/** An escaped line break, with the blank lines and comments after it. */
const continuation = /[\\`][ \t]*\r?\n(?:[ \t]*(?:#.*)?\r?\n)*/g;
