#!/bin/sh
# Unpacks Debian 12's package without installing it. The Ruby libraries are the host's: it needs
# the packages that redmine depends on, and ruby-pg and puma.
set -e
apt-get download "redmine=$VERSION-*"
dpkg-deb --extract redmine_*.deb unpacked
mv unpacked/usr/share/redmine redmine
cd redmine
# These are links into the host's /etc and /var.
rm Gemfile.lock instances config/database.yml
instance=instances/default
mkdir -p $instance/config $instance/files $instance/log $instance/tmp
echo 'production: { adapter: postgresql, url: "postgres://postgres@db/postgres" }' \
  | tee config/database.yml > $instance/config/database.yml
echo 'production: { email_delivery: { delivery_method: test } }' \
  | tee config/configuration.yml > $instance/config/configuration.yml
printf 'gem "pg", "~> 1.2"\ngem "puma"\n' > Gemfile.local
bundle lock --local
