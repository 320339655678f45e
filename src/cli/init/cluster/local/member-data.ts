/** Guesses from a member's command line where it keeps its data. */
import { workingFolderData } from '../../../../compose/procfile/member-script.ts';
import { settingsIn } from '../port-settings.ts';

/** `others` are the words of the other members. Empty if there is no sign. */
export function dataPathsOf(words: readonly string[], others: readonly string[]): string[] {
  const paths = settingsIn(words)
    .filter(({ value }) => /^[\w~./][\w./-]*$/.test(value) && !notData.test(value))
    .filter(({ name, value }) => {
      if (/conf|cert|key|static|log.?file|class/i.test(name)) return false;
      const isPath = /\/|\d$|data|\.db$/.test(value);
      if (
        /(dir(ectory)?|folder)$/i.test(name) ||
        (isPath && /data|stor|db|wal|path|^-d$/i.test(name))
      )
        return true;
      return value.includes('/') && value !== words[0] && !others.includes(value);
    })
    .map(({ value }) => value);
  if (paths.length > 0) return [...new Set(paths)];
  return needsProjectFolder.test(words.join(' ')) ? [] : [workingFolderData];
}

const notData =
  /^\d+$|\.(ya?ml|toml|conf|cfg|ini|properties|xml|pem|jar|py|[cm]?[jt]s|go|sh)$|conf.*\.json$/;

/** Build tools and scripts find their files relative to the folder in which they start. */
const needsProjectFolder =
  /(^|[ /])(go|cargo|npm|npx|yarn|pnpm|mvnw?|gradlew?|sbt|mix|lein|make|uv|poetry|bundle|cd|dotnet run|python3? -m|\S+\.sh) /;
