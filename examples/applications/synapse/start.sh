#!/bin/sh
# Starts Synapse without federation or usage reports, and with rate limits above the test's load.
set -e
yaml="$DATA_FOLDER/homeserver.yaml"
[ -f "$DATA_FOLDER/signing.key" ] || env/bin/generate_signing_key -o "$DATA_FOLDER/signing.key"
cat > "$yaml" <<YAML
server_name: example.test
signing_key_path: $DATA_FOLDER/signing.key
media_store_path: $DATA_FOLDER/media
macaroon_secret_key: only-for-tests
listeners:
  - { port: 8008, type: http, bind_addresses: ['$LISTEN_HOST'], resources: [{ names: [client] }] }
database:
  name: psycopg2
  allow_unsafe_locale: true
  args: { host: db, user: postgres, dbname: postgres, cp_min: 5, cp_max: 10 }
report_stats: false
background_updates: { sleep_enabled: false }
trusted_key_servers: []
federation_domain_whitelist: []
send_federation: false
url_preview_enabled: false
push: { enabled: false }
enable_registration: true
enable_registration_without_verification: true
bcrypt_rounds: 4
rc_message: &high { per_second: 10000, burst_count: 10000 }
rc_registration: *high
rc_room_creation: *high
rc_joins: { local: *high }
rc_joins_per_room: *high
rc_invites: { per_room: *high, per_user: *high, per_issuer: *high }
YAML
exec env/bin/synapse_homeserver -c "$yaml"
