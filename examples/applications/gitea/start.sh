#!/bin/sh
# Sets Gitea up at its first start.
set -e
export HOME="$GITEA_WORK_DIR" USER=nobody
ini="$GITEA_WORK_DIR/app.ini"
if [ ! -f "$GITEA_WORK_DIR/installed" ]; then
  cat > "$ini" <<INI
[server]
HTTP_ADDR = $LISTEN_HOST
HTTP_PORT = 3000
ROOT_URL = http://localhost/
STATIC_ROOT_PATH = $PWD/source
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = postgres
HOST = db:5432
NAME = postgres
USER = postgres
[security]
INSTALL_LOCK = true
DISABLE_WEBHOOKS = true
[mailer]
ENABLED = false
[cron.update_checker]
ENABLED = false
[actions]
ENABLED = false
[log]
LEVEL = Warn
INI
  env/bin/gitea -c "$ini" migrate
  env/bin/gitea -c "$ini" admin user create --admin --username boss --password demo-password --email boss@example.test --must-change-password=false
  touch "$GITEA_WORK_DIR/installed"
fi
exec env/bin/gitea -c "$ini" web
