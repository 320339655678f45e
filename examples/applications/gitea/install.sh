#!/bin/sh
set -e
# micromamba would register the environment in the user's home folder.
[ ! -f ~/.condarc ] || ln -s ~/.condarc .condarc
HOME="$PWD" micromamba create --yes --root-prefix ./mamba \
  --prefix ./env --override-channels --channel conda-forge "gitea==$VERSION"
# conda-forge's build lacks the templates and translations, which the Go module has.
GOMODCACHE="$PWD/go" go mod download -modcacherw "code.gitea.io/gitea@v$VERSION"
ln -s "go/code.gitea.io/gitea@v$VERSION" source
