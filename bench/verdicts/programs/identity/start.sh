# Like most start scripts, it neither syncs its file nor survives a crash while it writes.
export SETTINGS="$DATA/settings"
if [ ! -f "$SETTINGS" ]; then echo '{}' >"$SETTINGS"; fi
exec node server.ts
