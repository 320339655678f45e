# Rewrites the journal, which takes two seconds, and then starts the store.
set -e
sleep "$BOOT_SECONDS" # Stands for the start of a JVM.
echo 'recovery begins'
touch "$DATA/journal"
cp "$DATA/journal" "$DATA/journal.new"
# The bug: a crash before the rename leaves an empty journal, which the next start copies.
if [ "$BUG" = unsafe-recovery ]; then : >"$DATA/journal"; fi
sleep 2
sync "$DATA/journal.new"
mv "$DATA/journal.new" "$DATA/journal"
sync "$DATA"
echo 'recovery ends'
exec node "$(dirname "$0")/store.ts"
